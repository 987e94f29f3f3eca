package io.starling.chaos.benchmark.comparison;

import io.starling.chaos.benchmark.growth.LoadedGrowth;
import io.starling.chaos.benchmark.growth.WrittenMoves;
import io.starling.chaos.harness.process.Hazelcast;
import io.starling.chaos.harness.process.OwnProgram;
import io.starling.chaos.harness.process.StarlingNode;
import io.starling.chaos.report.Readme;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
    header = "Benchmark Starling against Redis and Hazelcast on this machine.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    showDefaultValues = true,
    usageHelpWidth = 100,
    description = {
      "%nStarts the servers, runs the same load on each in turn, and prints Markdown"
          + " tables of throughput, latency and server CPU time per operation (the most stable"
          + " figure). Each figure is the median of all rounds. Nodes inherit this command's"
          + " JVM options. Requires redis-server 7, redis-benchmark and redis-cli."
    },
    footer = {
      "%nExamples:",
      "    starling compare --part one-node --rounds 3",
      "    chaos/bench/compare                      includes Hazelcast; updates"
          + " docs/benchmarks.md",
      "%nProgress goes to standard error, the tables to standard output.",
      "Exit codes: 0 measured, 1 failed, 2 invalid command line."
    })
public final class CompareCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--part",
      paramLabel = "NAME",
      split = ",",
      defaultValue = "one-node,three-nodes,footprint",
      description =
          "Benchmarks to run. Also available: moves (a fourth node joins three),"
              + " moves-of-many (with five times the entries), moves-under-load (client latency"
              + " during moves), moves-of-written (moving the segments that receive all writes).")
  private List<String> parts = List.of();

  @Option(
      names = "--rounds",
      paramLabel = "N",
      defaultValue = "5",
      description = "Number of rounds.")
  private int rounds;

  @Option(
      names = "--seconds",
      paramLabel = "N",
      defaultValue = "2",
      description = "Duration of a round, per server.")
  private int seconds;

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      defaultValue = "20",
      description = "Warm-up per server and task.")
  private int warmUpSeconds;

  @Option(
      names = "--entries",
      paramLabel = "N",
      defaultValue = "1000000",
      description = "Entries stored before a node joins.")
  private int entries;

  @Option(
      names = "--load",
      paramLabel = "PART",
      defaultValue = "0.5",
      description = "Share of peak throughput, for moves-under-load.")
  private double load;

  @Option(
      names = "--one-session",
      description =
          "For moves-under-load: run nodes and clients in one Linux scheduling group, so that"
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
    if (!Files.isDirectory(directory)) {
      throw new ParameterException(
          spec.commandLine(), "--directory: no such directory: " + directory);
    }
    PrintWriter progress = new PrintWriter(spec.commandLine().getErr(), /* autoFlush= */ true);
    Pace pace = new Pace(rounds, Duration.ofSeconds(seconds), Duration.ofSeconds(warmUpSeconds));
    StarlingNode.Program program =
        new StarlingNode.Program(
            OwnProgram.java(), OwnProgram.entry(), OwnProgram.jvmOptions(), null);
    String environment = BenchmarkEnvironment.describe(RedisNode.version(), hazelcast, directory);
    Map<String, Part> wanted = new LinkedHashMap<>();
    for (String name : parts) {
      wanted.put(name, part(name, new Contest(pace, progress), progress));
    }
    for (Map.Entry<String, Part> each : wanted.entrySet()) {
      Path own = Files.createTempDirectory(directory, "starling-compare");
      try (Stage stage = new Stage(own, program)) {
        publish(each.getKey(), environment + '\n' + each.getValue().run(stage));
      }
    }
    return 0;
  }

  private Part part(String name, Contest contest, PrintWriter progress) throws IOException {
    if (entries < JoinSpeed.ENTRIES_MIN) {
      throw new IllegalArgumentException("--entries must be at least " + JoinSpeed.ENTRIES_MIN);
    }
    return switch (name) {
      case "one-node" -> new OneNode(contest);
      case "three-nodes" -> new ThreeNodes(contest, hazelcast());
      case "footprint" -> new Footprint();
      case "moves" -> new JoinSpeed(rounds, entries, hazelcast(), progress)::run;
      case "moves-of-many" -> new JoinSpeed(rounds, entries, hazelcast(), progress)::runWithMany;
      case "moves-under-load" -> {
        if (!(load > 0 && load < 1)) {
          throw new IllegalArgumentException("--load must be above 0 and below 1, not " + load);
        }
        yield stage ->
            new LoadedGrowth(stage.starlingWithSpare(oneSession), entries, load, progress)
                .run(stage.newDirectory(), oneSession);
      }
      case "moves-of-written" ->
          stage ->
              WrittenMoves.run(stage.starlingWithSpare(/* oneSession= */ false), entries, progress);
      default ->
          throw new IllegalArgumentException(
              "--part: unknown part "
                  + name
                  + "; expected one-node, three-nodes, footprint, moves, moves-of-many,"
                  + " moves-under-load or moves-of-written");
    };
  }

  private @Nullable Hazelcast hazelcast() throws IOException {
    return hazelcast == null
        ? null
        : new Hazelcast(OwnProgram.java(), hazelcast, hazelcastSources, OwnProgram.jar());
  }

  private void publish(String part, String figures) throws IOException {
    PrintWriter out = spec.commandLine().getOut();
    out.print(figures);
    out.flush();
    if (readme != null) {
      Readme.replace(readme, part + "-table", figures);
    }
  }
}
