package io.starling.chaos.harness.arena;

import io.starling.chaos.harness.process.ClientPort;
import io.starling.chaos.harness.workload.CallMix;
import io.starling.chaos.harness.workload.ClientPool.Library;
import io.starling.chaos.harness.workload.Connecting.Recovery;
import io.starling.chaos.harness.workload.Promise;
import io.starling.chaos.harness.workload.WorkloadSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;

/** What is run, and who calls it. */
public final class ClusterOptions {
  private static final String EVERY_SECOND = "everysec";
  private static final String QUORUM = "quorum";
  private static final int NODES = 3;
  private static final int NODES_MAX = 100;
  private static final String PORT_ONE = "port1";
  private static final String PORT_TWO = "port2";

  @Option(
      names = "--client",
      paramLabel = "jedis|lettuce",
      defaultValue = "jedis",
      converter = LibraryWord.class,
      description = "The client library. Default: ${DEFAULT-VALUE}.")
  private Library client = Library.JEDIS;

  @Option(
      names = "--mode",
      paramLabel = "port1|port2",
      defaultValue = PORT_TWO,
      converter = PortWord.class,
      description =
          "port1: standalone clients. port2: Redis Cluster clients. Default: ${DEFAULT-VALUE}.")
  private ClientPort mode = ClientPort.CLUSTER;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      description = "Cluster size. Default: 3, or more if the scenarios need it.")
  private @Nullable Integer nodes;

  @Option(
      names = "--threads",
      paramLabel = "N",
      description = "Client threads, each with one request in flight. Default: ${DEFAULT-VALUE}.")
  private int threads = 16;

  @Option(
      names = "--rate",
      paramLabel = "N",
      description = "Total requests per second; 0 is unlimited. Default: ${DEFAULT-VALUE}.")
  private int rate = 2000;

  @Option(
      names = "--mostly-reads",
      description = "Let an eighth of the requests write, not half, so that backups answer reads.")
  private boolean mostlyReads;

  @Option(
      names = "--timeout",
      paramLabel = "MILLIS",
      description =
          "Client timeout. Default: 500; 2000 in tests that allow no client errors; 10000 in `chaos resize` and `chaos zones`.")
  private @Nullable Integer timeoutMillis;

  @Option(
      names = "--jar",
      paramLabel = "FILE",
      description = "Starling jar to test. Default: this one.")
  private @Nullable Path jar;

  @Option(
      names = "--upgrade-from",
      paramLabel = "FILE",
      description =
          "Jar for each node's first start, such as the last release. Restarts use --jar, so"
              + " `rolling-restart` tests an upgrade.")
  private @Nullable Path formerJar;

  @Option(
      names = "--jvm-option",
      paramLabel = "OPTION",
      description = "Extra JVM option for each node; may be repeated.")
  private List<String> jvmOptions = new ArrayList<>();

  @Option(
      names = "--node-option",
      paramLabel = "OPTION",
      description = "Extra node option, such as --node-option=--lease=2s; may be repeated.")
  private List<String> nodeOptions = new ArrayList<>();

  @Option(
      names = "--with-secret",
      description = "Give the cluster a secret. Tests with network faults always have one.")
  private boolean withSecret;

  @Option(
      names = "--durability",
      paramLabel = "sync|everysec",
      description = "When nodes sync writes to disk. Default: ${DEFAULT-VALUE}.")
  private String durability = EVERY_SECOND;

  @Option(
      names = "--write-level",
      paramLabel = "quorum|one|all",
      description =
          "Replicas that must acknowledge a write. With `one`, a write may be lost until it has"
              + " been read. Default: ${DEFAULT-VALUE}.")
  private String writeLevel = QUORUM;

  @Option(
      names = "--loss-max",
      paramLabel = "MILLIS",
      description =
          "Maximum age of an acknowledged write lost when all nodes lose power. Default: 1000 with"
              + " everysec, 0 with sync.")
  private @Nullable Integer lossMillisMax;

  @Option(
      names = "--directory",
      paramLabel = "DIR",
      description =
          "Directory to keep data and logs in. Default: a temporary one, kept only on failure.")
  private @Nullable Path directory;

  /** The default options, for a cluster of this size. */
  static ClusterOptions ofNodes(int nodes) {
    ClusterOptions options = new ClusterOptions();
    options.nodes = nodes;
    return options;
  }

  /**
   * To be called before anything is started.
   *
   * @param faults that are to be inflicted
   * @throws ParameterException if there can be no such cluster, no such load, or nothing to do
   */
  public void check(CommandSpec spec, int faults) {
    try {
      if (faults < 1) {
        throw new IllegalArgumentException(
            "the number of faults or rounds must be positive: %d".formatted(faults));
      }
      if (nodes() < 1 || nodes() > NODES_MAX) {
        throw new IllegalArgumentException(
            "--nodes is %d; expected 1 to %d".formatted(nodes(), NODES_MAX));
      }
      requireOneOf("--durability", durability, EVERY_SECOND, "sync");
      requireOneOf("--write-level", writeLevel, QUORUM, "one", "all");
      WorkloadSettings _ = load();
      if (formerJar != null && !Files.isRegularFile(formerJar)) {
        throw new IllegalArgumentException("--upgrade-from: no such file: " + formerJar);
      }
    } catch (IllegalArgumentException wrong) {
      throw new ParameterException(
          spec.commandLine(), "Invalid options: " + wrong.getMessage(), wrong);
    }
  }

  private static void requireOneOf(String option, String given, String... words) {
    if (!List.of(words).contains(given)) {
      throw new IllegalArgumentException(
          "%s must be one of %s; got %s".formatted(option, String.join(", ", words), given));
    }
  }

  public int nodes() {
    return nodes == null ? NODES : nodes;
  }

  /** Takes more nodes than usual if something needs them, unless somebody has said how many. */
  public void provide(int needed) {
    nodes = nodes == null ? Math.max(NODES, needed) : nodes;
  }

  /**
   * Runs a cluster of another size.
   *
   * @param copies that each segment has
   */
  public void resize(int size, int copies) {
    nodes = size;
    nodeOptions = List.of("--replicas", String.valueOf(copies));
  }

  /** Where the next cluster keeps its data and logs. */
  public void useDirectory(Path next) {
    directory = next;
  }

  boolean withSecret() {
    return withSecret;
  }

  public int threads() {
    return threads;
  }

  /** Calls a second of all threads together; 0: as many as are answered. */
  public int rate() {
    return rate;
  }

  /** The load that was asked for. */
  public WorkloadSettings load() {
    return WorkloadSettings.DEFAULT
        .withThreads(threads)
        .withMix(mostlyReads ? CallMix.MOSTLY_READS : CallMix.EVEN)
        .withCallsPerSecond(rate)
        .withPromise(writeLevel.equals("one") ? Promise.LASTING_ONCE_SEEN : Promise.LASTING);
  }

  /**
   * @param server that is put to the test
   */
  public Setting setting(String server) {
    String port = mode == ClientPort.ANY_KEY ? PORT_ONE : PORT_TWO;
    return new Setting(server, client.name().toLowerCase(Locale.ROOT), port, threads, rate);
  }

  public Duration timeout(Recovery recovery) {
    int byDefault =
        switch (recovery) {
          case BY_CALLER -> 500;
          case BY_CLIENT -> 2_000;
        };
    return Duration.ofMillis(timeoutMillis == null ? byDefault : timeoutMillis);
  }

  public List<String> jvmOptions() {
    return List.copyOf(jvmOptions);
  }

  public List<String> nodeOptions() {
    List<String> all = new ArrayList<>(List.of("--durability", durability));
    if (!writeLevel.equals(QUORUM)) {
      // Otherwise the environment may say it: that is how the checks are shown to fail.
      all.addAll(List.of("--write-level", writeLevel));
    }
    all.addAll(nodeOptions);
    return List.copyOf(all);
  }

  /** How old an acknowledged write may be that is missing after all nodes lost power at once. */
  Duration lossMax() {
    int promised = durability.equals(EVERY_SECOND) ? 1_000 : 0;
    return Duration.ofMillis(lossMillisMax == null ? promised : lossMillisMax);
  }

  public Optional<Path> jar() {
    return Optional.ofNullable(jar);
  }

  /** What nodes are started with the first time, if it is another program. */
  public Optional<Path> formerJar() {
    return Optional.ofNullable(formerJar);
  }

  public Optional<Path> directory() {
    return Optional.ofNullable(directory);
  }

  public Library library() {
    return client;
  }

  public ClientPort port() {
    return mode;
  }

  /** A word of the command line. */
  static final class LibraryWord implements ITypeConverter<Library> {
    @Override
    public Library convert(String word) {
      return switch (word) {
        case "jedis" -> Library.JEDIS;
        case "lettuce" -> Library.LETTUCE;
        default -> throw new TypeConversionException("expected jedis or lettuce");
      };
    }
  }

  /** A word of the command line. */
  public static final class PortWord implements ITypeConverter<ClientPort> {
    @Override
    public ClientPort convert(String word) {
      return switch (word) {
        case PORT_ONE -> ClientPort.ANY_KEY;
        case PORT_TWO -> ClientPort.CLUSTER;
        default -> throw new TypeConversionException("expected port1 or port2");
      };
    }
  }
}
