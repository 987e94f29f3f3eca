package io.starling.node.client.server;

import io.starling.node.client.server.ServerFacts.MemoryUse;
import io.starling.node.client.server.ServerFacts.ProcessorUse;
import io.starling.node.client.server.ServerFacts.Section;
import io.starling.node.command.reply.Reply;
import io.starling.node.kernel.MemoryQuota;
import io.starling.node.settings.LatencySettings;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The reply of INFO. Clients look for {@code redis_version}, {@code redis_mode}, {@code loading}
 * and {@code role}; people and dashboards for the rest, under the names that Redis gave them.
 */
public final class InfoReport {
  /** The release of Redis whose commands and texts Starling speaks. */
  public static final String REDIS_VERSION = "7.4.0";

  /** The replication section of a port that takes writes, and has no replication stream. */
  public static final List<String> MASTER = List.of("role:master", "connected_slaves:0");

  private static final String UNITS = "BKMGTP";
  private static final Set<String> NOT_BY_DEFAULT = Set.of("commandstats", "latencystats");
  private static final Set<String> OF_SENTINEL =
      Set.of("Server", "Clients", "Stats", "CPU", "Sentinel");
  private static final int RUN_ID_BYTES = 20;
  private static final double NEARLY_FULL = 0.9;

  private final ServerFacts facts;
  private final ClientStatistics clients;
  private final String runId;
  private final long systemBytes = MemoryQuota.bytes();
  private final Saves saves = new Saves();
  private final AtomicLong peakBytes = new AtomicLong();

  public InfoReport(ServerFacts facts, ClientStatistics clients) {
    this.facts = facts;
    this.clients = clients;
    byte[] id = new byte[RUN_ID_BYTES];
    new SecureRandom().nextBytes(id);
    this.runId = HexFormat.of().formatHex(id);
  }

  public Saves saves() {
    return saves;
  }

  /** Samples the memory in use, and returns its peak. */
  public long samplePeak() {
    return peakBytes.accumulateAndGet(facts.usedBytes(), Math::max);
  }

  /** The reply of MEMORY STATS. */
  public Reply memoryStatistics() {
    Reply used = Reply.number(facts.usedBytes());
    return new Reply.Pairs(
        List.of(
            Reply.Bulk.of("peak.allocated"),
            Reply.number(samplePeak()),
            Reply.Bulk.of("total.allocated"),
            used,
            Reply.Bulk.of("keys.count"),
            Reply.number(
                facts.keysByLocalCopy().values().stream()
                    .mapToLong(ServerFacts.KeyCounts::count)
                    .sum()),
            Reply.Bulk.of("dataset.bytes"),
            used));
  }

  /** The reply of MEMORY DOCTOR. */
  public Reply memoryAdvice() {
    MemoryUse memory = facts.memory();
    String advice;
    if (memory.limitBytes() == 0) {
      advice = "There is no maxmemory, so the data can outgrow the memory and be read from disk.";
    } else if (memory.usedBytes() < NEARLY_FULL * memory.limitBytes()) {
      advice = "That is well within the maxmemory of " + people(memory.limitBytes()) + ".";
    } else {
      advice =
          "That is at or near the maxmemory of %s, where the policy %s applies."
              .formatted(people(memory.limitBytes()), memory.policy());
    }
    String text =
        "txt:The process has %s of %s resident. Its copies, backups included, count %s."
                .formatted(
                    people(memory.residentBytes()), people(systemBytes), people(memory.usedBytes()))
            + "\n"
            + advice
            + "\n";
    return new Reply.Scalar(Reply.Scalar.Kind.VERBATIM, text.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Where it was asked.
   *
   * @param mode {@code standalone}, {@code cluster} or {@code sentinel}
   * @param number of the port
   * @param maxclients the limit in force
   * @param replication the lines of that section
   */
  public record AtPort(
      String mode, int number, int maxclients, LatencySettings latency, List<String> replication) {

    /** A port with the role of a master. */
    public AtPort(String mode, int number, int maxclients, LatencySettings latency) {
      this(mode, number, maxclients, latency, MASTER);
    }
  }

  /**
   * The sections asked for.
   *
   * @param arguments the command; names of sections after its name, none for all
   */
  public static Predicate<String> selection(List<byte[]> arguments) {
    Set<String> wanted = new TreeSet<>();
    for (byte[] argument : arguments.subList(1, arguments.size())) {
      wanted.add(new String(argument, StandardCharsets.UTF_8).toLowerCase(Locale.ROOT));
    }
    boolean all = wanted.contains("all") || wanted.contains("everything");
    boolean defaults = wanted.isEmpty() || wanted.contains("default");
    return name -> all || wanted.contains(name) || (defaults && !NOT_BY_DEFAULT.contains(name));
  }

  /**
   * The reply for a {@link #selection}.
   *
   * @param keys null unless the keyspace section is selected
   */
  public Reply answer(
      AtPort port, Predicate<String> selected, KeyspaceCensus.@Nullable Totals keys) {
    StringBuilder text = new StringBuilder();
    sections(port, selected, keys)
        .forEach((name, lines) -> {
          if (selected.test(name.toLowerCase(Locale.ROOT))) {
            text.append(text.isEmpty() ? "" : "\r\n").append("# ").append(name).append("\r\n");
            lines.forEach(line -> text.append(line).append("\r\n"));
          }
        });
    return Reply.Bulk.of(text.toString());
  }

  private Map<String, List<String>> sections(
      AtPort port, Predicate<String> selected, KeyspaceCensus.@Nullable Totals keys) {
    Map<String, List<String>> sections = new LinkedHashMap<>();
    sections.put("Server", server(port));
    sections.put(
        "Clients",
        lines(
            "connected_clients:" + clients.connected(),
            "maxclients:" + port.maxclients(),
            "blocked_clients:" + clients.blocked()));
    sections.put("Memory", memory(facts.memory()));
    sections.put("Persistence", persistence());
    sections.put("Stats", statistics());
    sections.put("Replication", new ArrayList<>(port.replication()));
    sections.put("CPU", processor(facts.processor()));
    if (selected.test("commandstats")) {
      sections.put("Commandstats", CommandSections.commands(clients.commands()));
    }
    sections.put("Errorstats", CommandSections.errors(clients.commands()));
    if (selected.test("latencystats")) {
      sections.put("Latencystats", CommandSections.latencies(clients.commands(), port.latency()));
    }
    sections.put("Cluster", lines("cluster_enabled:" + (port.mode().equals("cluster") ? 1 : 0)));
    if (keys != null) {
      sections.put("Keyspace", keyspace(keys));
      sections.put("Starling", lines("keyspace_segments_estimated:" + keys.estimatedSegments()));
    }
    for (Section section : facts.sections()) {
      sections.computeIfAbsent(section.name(), name -> new ArrayList<>()).addAll(section.lines());
    }
    if (port.mode().equals("sentinel")) {
      sections.keySet().retainAll(OF_SENTINEL);
    } else {
      sections.remove("Sentinel");
    }
    return sections;
  }

  private List<String> server(AtPort port) {
    long seconds = facts.uptime().toSeconds();
    return lines(
        "redis_version:" + REDIS_VERSION,
        "starling_version:" + facts.version(),
        "redis_mode:" + port.mode(),
        "os:" + System.getProperty("os.name") + ' ' + System.getProperty("os.version"),
        "arch_bits:64",
        "tcp_port:" + port.number(),
        "process_id:" + ProcessHandle.current().pid(),
        "run_id:" + runId,
        "uptime_in_seconds:" + seconds,
        "uptime_in_days:" + seconds / 86_400,
        "availability_zone:" + facts.zone());
  }

  private List<String> memory(MemoryUse memory) {
    long peak = Math.max(samplePeak(), memory.usedBytes());
    return lines(
        "used_memory:" + memory.usedBytes(),
        "used_memory_human:" + people(memory.usedBytes()),
        "used_memory_rss:" + memory.residentBytes(),
        "used_memory_rss_human:" + people(memory.residentBytes()),
        "used_memory_peak:" + peak,
        "used_memory_peak_human:" + people(peak),
        "total_system_memory:" + systemBytes,
        "total_system_memory_human:" + people(systemBytes),
        "maxmemory:" + memory.limitBytes(),
        "maxmemory_human:" + people(memory.limitBytes()),
        "maxmemory_policy:" + memory.policy());
  }

  /** Bytes as Redis writes them for people. */
  private static String people(long bytes) {
    int unit = 0;
    double amount = bytes;
    while (amount >= 1024 && unit < UNITS.length() - 1) {
      amount /= 1024;
      unit++;
    }
    return unit == 0
        ? bytes + "B"
        : String.format(Locale.ROOT, "%.2f%c", amount, UNITS.charAt(unit));
  }

  private List<String> persistence() {
    return lines(
        "loading:" + (facts.loading() ? 1 : 0),
        "async_loading:0",
        "rdb_bgsave_in_progress:" + (saves.isRunning() ? 1 : 0),
        "rdb_last_bgsave_status:" + saves.status(),
        "aof_enabled:1",
        "aof_rewrite_in_progress:0");
  }

  private static List<String> processor(ProcessorUse used) {
    return lines(
        String.format(Locale.ROOT, "used_cpu_sys:%.6f", used.systemSeconds()),
        String.format(Locale.ROOT, "used_cpu_user:%.6f", used.userSeconds()));
  }

  private List<String> statistics() {
    ClientStatistics.Counts counts = clients.counts();
    ServerFacts.KeyEvents keys = clients.keyEvents();
    return lines(
        "total_connections_received:" + counts.accepted(),
        "total_commands_processed:" + counts.commands(),
        "instantaneous_ops_per_sec:" + Math.round(facts.operationsPerSecond()),
        "total_net_input_bytes:" + counts.inputBytes(),
        "total_net_output_bytes:" + counts.outputBytes(),
        "rejected_connections:" + counts.rejected(),
        "expired_keys:" + keys.expired(),
        "expired_subkeys:" + keys.expiredFields(),
        "expired_fields:" + keys.expiredFields(),
        "evicted_keys:" + keys.evicted(),
        "keyspace_hits:" + keys.hits(),
        "keyspace_misses:" + keys.misses(),
        "total_error_replies:" + counts.errors());
  }

  private static List<String> keyspace(KeyspaceCensus.Totals keys) {
    List<String> lines = lines();
    for (int database = 0; database < keys.databases().size(); database++) {
      DatabaseCounts counts = keys.databases().get(database);
      if (counts.keys() > 0) {
        lines.add(
            String.format(
                Locale.ROOT,
                "db%d:keys=%d,expires=%d,avg_ttl=%.0f%s",
                database,
                counts.keys(),
                counts.expiring(),
                counts.meanTtlMillis(),
                // Older exporters drop a line with a fourth field.
                counts.withExpiringFields() == 0
                    ? ""
                    : ",keys_with_volatile_items=" + counts.withExpiringFields()));
      }
    }
    return lines;
  }

  private static List<String> lines(String... lines) {
    return new ArrayList<>(List.of(lines));
  }
}
