package io.starling.chaos.benchmark.comparison;

import io.starling.chaos.benchmark.growth.LoadedGrowth;
import io.starling.chaos.benchmark.growth.WrittenMoves;
import io.starling.chaos.benchmark.scale.ScaleBenchmark;
import io.starling.chaos.benchmark.scale.ScaleCase;
import io.starling.chaos.benchmark.stage.BenchmarkEnvironment;
import io.starling.chaos.benchmark.stage.RedisProducts;
import io.starling.chaos.benchmark.stage.Stage;
import io.starling.chaos.harness.process.Hazelcast;
import io.starling.chaos.harness.process.OwnProgram;
import io.starling.chaos.harness.process.StarlingNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code starling compare}. */
@Command(
    name = "compare",
    header = "Benchmark Starling against Valkey, Redis and Hazelcast on this machine.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    showDefaultValues = true,
    usageHelpWidth = 100,
    description = {
      "%nStarts the servers, runs the same load on each in turn, and prints Markdown"
          + " tables of throughput, latency and server CPU time per operation (the most stable"
          + " figure). Each figure is the median of all rounds. Nodes inherit this command's"
          + " JVM options and have a secret. Requires redis-server 7, redis-benchmark and redis-cli."
    },
    footer = {
      "%nExamples:",
      "    starling compare --quick --valkey /opt/valkey/bin",
      "    starling compare --part one-node --rounds 3",
      "    chaos/bench/compare                      includes Hazelcast; updates"
          + " docs/results/benchmarks.md",
      "%nProgress goes to standard error, the tables to standard output.",
      "Exit codes: 0 measured, 1 a part failed, 2 invalid command line."
    })
public final class CompareCommand implements Callable<Integer> {
  private static final int KILLS_MAX = 100;
  private static final List<String> MAIN_PARTS =
      List.of("replication", "one-node", "failover", "moves-of-many", "join-under-load");
  private static final String QUICK_NOTE =
      """
      Quick form. Joins have 100,000 entries (see --entries and --many-entries). \
      The run compares with fewer servers on fewer tasks, \
      and shortens: rounds (1 s for 2; 6 for 12 in replication), warm-ups (4 s for 20), joins (one round for five), failover \
      (3 kills for 20, Jedis only), idle CPU (5 s after 10, for 30 after 60), and the load before \
      a join (25 s for 53, on the nodes of the replication part). Explicit options take precedence.
      """;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--part",
      paramLabel = "NAME",
      split = ",",
      description = {
        "Benchmarks to run. Main parts: replication (pipelined writes to three new nodes,"
            + " idle CPU), one-node, failover, moves-of-many (a join with five times the entries),"
            + " join-under-load.",
        "Others: three-nodes, footprint, scale, moves (a fourth node joins three),"
            + " moves-under-load (client latency during moves), moves-of-written (moving the"
            + " segments that receive all writes).",
        "Default: the main parts and, without --quick, three-nodes and footprint."
      })
  private @Nullable List<String> parts;

  @Option(
      names = "--quick",
      description = "Measure fewer contestants for less time, and joins with fewer entries.")
  private boolean quick;

  @Option(
      names = "--rounds",
      paramLabel = "N",
      description =
          "Number of rounds. Default: 5, and 12 for replication; with --quick, 6 for replication"
              + " and 1 for joins.")
  private @Nullable Integer rounds;

  @Option(
      names = "--seconds",
      paramLabel = "N",
      description = "Duration of a round, per server. Default: 2, or 1 with --quick.")
  private @Nullable Integer seconds;

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      description = "Warm-up per server and task. Default: 20, or 4 with --quick.")
  private @Nullable Integer warmUpSeconds;

  @Option(
      names = "--kills",
      paramLabel = "N",
      description = "Kills per client library, for failover. Default: 20, or 3 with --quick.")
  private @Nullable Integer kills;

  @Option(
      names = "--scale",
      paramLabel = "KEYS:SEGMENTS",
      split = ",",
      defaultValue = "1000000:256,10000000:256,1000000:4096",
      description = "Cluster sizes, for scale.")
  private List<String> scale = List.of();

  @Option(
      names = "--entries",
      paramLabel = "N",
      description = "Entries stored before a node joins. Default: 1000000, or 100000 with --quick.")
  private @Nullable Integer givenEntries;

  @Option(
      names = "--many-entries",
      paramLabel = "N",
      description =
          "Entries for moves-of-many. Default: five times --entries, or once with --quick.")
  private @Nullable Integer manyEntries;

  @Option(
      names = "--load",
      paramLabel = "PART",
      defaultValue = "0.5",
      description = "Share of peak throughput, for join-under-load and moves-under-load.")
  private double load;

  @Option(
      names = "--one-session",
      description =
          "Under load: run nodes and clients in one Linux scheduling group, so that"
              + " a node's JIT compiler also yields to the other nodes.")
  private boolean oneSession;

  @Option(
      names = "--directory",
      paramLabel = "DIR",
      defaultValue = "${sys:java.io.tmpdir}",
      description =
          "Directory for temporary data and logs. Use a dedicated file system to measure"
              + " latency: a sync by another program stalls all nodes.")
  private Path directory = Path.of("");

  @Option(
      names = "--valkey",
      paramLabel = "PATH",
      description = "Valkey 9's valkey-server, or its directory. Default: the one on the PATH.")
  private @Nullable Path valkey;

  @Option(
      names = "--hazelcast",
      paramLabel = "JAR",
      description = "Also measure this Hazelcast 5 jar (not bundled).")
  private @Nullable Path hazelcast;

  @Option(
      names = "--hazelcast-sources",
      paramLabel = "DIR",
      defaultValue = "chaos/bench",
      description = "Directory with the sources of the Hazelcast drivers.")
  private Path hazelcastSources = Path.of("chaos/bench");

  @Option(
      names = "--readme",
      paramLabel = "FILE",
      description = "Markdown file in which to replace each part's table between its markers.")
  private @Nullable Path readme;

  @Override
  public Integer call() throws IOException, InterruptedException {
    checkOptions();
    PrintWriter out = spec.commandLine().getOut();
    PrintWriter progress = new PrintWriter(spec.commandLine().getErr(), /* autoFlush= */ true);
    RedisProducts products = RedisProducts.find(valkey);
    PartRunner runner = new PartRunner(out, progress, readme);
    Comparison comparison =
        new Comparison(quick, products, hazelcast(), new LinkedHashMap<>(), progress);
    Map<String, Part> wanted = new LinkedHashMap<>();
    for (String name : parts == null ? defaultParts() : parts) {
      wanted.put(name, part(name, comparison, runner));
    }
    if (!products.preferred().isReference()) {
      progress.println("Valkey 9 was not found; " + RedisProducts.VALKEY_HINT);
    }
    StarlingNode.Program program =
        new StarlingNode.Program(
            OwnProgram.java(),
            OwnProgram.entry(),
            OwnProgram.jvmOptions(),
            UUID.randomUUID().toString());
    String environment = BenchmarkEnvironment.describe(products, hazelcast, directory);
    for (List<String> group : byStage(List.copyOf(wanted.keySet()))) {
      try (Stage stage =
          new Stage(Files.createTempDirectory(directory, "starling-compare"), program)) {
        for (String name : group) {
          runner.run(name, Objects.requireNonNull(wanted.get(name)), stage, environment);
        }
      } catch (IOException e) {
        group.forEach(name -> runner.fail(name, e.toString()));
      }
    }
    if (quick) {
      out.println(QUICK_NOTE);
      out.flush();
    }
    return runner.exitCode();
  }

  /** Each part has its own stage, except that the quick form saves one start and warm-up. */
  private List<List<String>> byStage(List<String> names) {
    List<String> sharing = List.of("replication", "join-under-load");
    boolean shares = quick && !oneSession && names.containsAll(sharing);
    return names.stream()
        .map(name -> shares && sharing.contains(name) ? sharing : List.of(name))
        .distinct()
        .toList();
  }

  private void checkOptions() {
    require(Files.isDirectory(directory), "--directory: no such directory: " + directory);
    require(readme == null || Files.isRegularFile(readme), "--readme: no such file: " + readme);
    require(
        hazelcast == null || Files.isRegularFile(hazelcast),
        "--hazelcast: no such file: " + hazelcast);
    require(
        givenEntries == null || givenEntries >= JoinSpeed.ENTRIES_MIN,
        "--entries must be at least " + JoinSpeed.ENTRIES_MIN);
    require(
        manyEntries == null || manyEntries >= JoinSpeed.ENTRIES_MIN,
        "--many-entries must be at least " + JoinSpeed.ENTRIES_MIN);
    require(load > 0 && load < 1, "--load must be above 0 and below 1, not " + load);
    require(
        kills == null || (kills >= 1 && kills <= KILLS_MAX),
        "--kills must be from 1 to " + KILLS_MAX);
  }

  private void require(boolean valid, String message) {
    if (!valid) {
      throw new ParameterException(spec.commandLine(), message);
    }
  }

  private List<String> defaultParts() {
    List<String> names = new ArrayList<>(MAIN_PARTS);
    if (!quick) {
      names.addAll(List.of("three-nodes", "footprint"));
    }
    return names;
  }

  private int orDefault(@Nullable Integer given, int full, int shortened) {
    return Objects.requireNonNullElse(given, quick ? shortened : full);
  }

  private Part part(String name, Comparison comparison, PartRunner runner) {
    PrintWriter progress = comparison.progress();
    Pace pace =
        new Pace(
            orDefault(rounds, 5, 5),
            Duration.ofSeconds(orDefault(seconds, 2, 1)),
            Duration.ofSeconds(orDefault(warmUpSeconds, 20, 4)));
    int entries = orDefault(givenEntries, 1_000_000, 100_000);
    JoinSpeed joins = new JoinSpeed(comparison, orDefault(rounds, 5, 1), entries);
    return switch (name) {
      case "replication" -> new PipelinedReplication(comparison, orDefault(rounds, 12, 6));
      case "one-node" -> new OneNode(comparison, new Contest(pace, progress));
      case "three-nodes" -> new ThreeNodes(comparison, new Contest(pace, progress));
      case "failover" -> new FailoverTime(comparison, orDefault(kills, 20, 3));
      case "footprint" -> new Footprint(comparison.products());
      case "scale" -> {
        ScaleBenchmark benchmark =
            new ScaleBenchmark(
                scale.stream().map(ScaleCase::parse).distinct().toList(),
                pace.warmUp(),
                pace.round().multipliedBy(pace.rounds()),
                progress);
        yield stage -> benchmark.run(stage, reason -> runner.fail(name, reason));
      }
      case "moves" -> joins::run;
      case "moves-of-many" ->
          stage ->
              joins.runWithMany(
                  stage,
                  orDefault(
                      manyEntries, Math.multiplyExact(JoinSpeed.MANY_FACTOR, entries), entries));
      case "join-under-load" -> new JoinUnderLoad(comparison, entries, load, oneSession);
      case "moves-under-load" ->
          stage ->
              new LoadedGrowth(stage.starlingWithSpare(oneSession), entries, load, progress)
                  .run(stage.newDirectory(), oneSession);
      case "moves-of-written" ->
          stage ->
              WrittenMoves.run(stage.starlingWithSpare(/* oneSession= */ false), entries, progress);
      default ->
          throw new IllegalArgumentException(
              "--part: unknown part "
                  + name
                  + "; expected replication, one-node, three-nodes, failover, footprint, scale,"
                  + " moves, moves-of-many, join-under-load, moves-under-load or moves-of-written");
    };
  }

  private @Nullable Hazelcast hazelcast() {
    return hazelcast == null
        ? null
        : new Hazelcast(
            OwnProgram.java(), hazelcast, hazelcastSources, System.getProperty("java.class.path"));
  }
}
