package io.starling.chaos.benchmark.comparison;

import io.starling.chaos.benchmark.growth.Entries;
import io.starling.chaos.benchmark.growth.GrowthSpeed;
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
    header = "Measure Starling beside redis-server and others, on this machine.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    showDefaultValues = true,
    usageHelpWidth = 100,
    description = {
      "%nStarts them all, has them do the same in turn, and prints tables in Markdown: throughput,"
          + " latency, and the processor time of the servers for each operation, which is the"
          + " steadiest of them. Each figure is the median of all rounds. Nodes get the JVM options"
          + " that this command runs with. Needs redis-server 7, redis-benchmark and redis-cli."
    },
    footer = {
      "%nExamples:",
      "    starling compare --part one-node --rounds 3",
      "    chaos/bench/compare                      everything, with Hazelcast, into README.md",
      "%nProgress goes to standard error, the tables to standard output.",
      "Exit codes: 0 measured, 1 failed, 2 wrong command line."
    })
public final class CompareCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--part",
      paramLabel = "NAME",
      split = ",",
      defaultValue = "one-node,three-nodes,footprint",
      description =
          "What to measure. Also: moves (a fourth node joins three with a million entries),"
              + " moves-of-many (with five times as many),"
              + " moves-under-load (what clients notice), moves-of-written (of the segments that"
              + " all writes go to).")
  private List<String> parts = List.of();

  @Option(names = "--rounds", paramLabel = "N", defaultValue = "5", description = "Rounds.")
  private int rounds;

  @Option(
      names = "--seconds",
      paramLabel = "N",
      defaultValue = "2",
      description = "Of each contestant in a round.")
  private int seconds;

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      defaultValue = "20",
      description = "Of each contestant before the rounds of a task.")
  private int warmUpSeconds;

  @Option(
      names = "--entries",
      paramLabel = "N",
      defaultValue = "1000000",
      description = "That servers hold when a node joins.")
  private int entries;

  @Option(
      names = "--load",
      paramLabel = "PART",
      defaultValue = "0.5",
      description = "Of the highest load, for moves-under-load.")
  private double load;

  @Option(
      names = "--one-session",
      description =
          "For moves-under-load: nodes and load are one group for the scheduler of Linux, so that"
              + " the compiler of a node gives way to the other nodes too.")
  private boolean oneSession;

  @Option(
      names = "--directory",
      paramLabel = "DIR",
      defaultValue = "${sys:java.io.tmpdir}",
      description =
          "In which data and logs lie while they are needed. For latencies take a file system that"
              + " nobody else uses: whoever syncs all of it holds up every node at once.")
  private Path directory = Path.of("");

  @Option(
      names = "--hazelcast",
      paramLabel = "JAR",
      description = "Hazelcast 5, to be measured as well; it is no part of this program.")
  private @Nullable Path hazelcast;

  @Option(
      names = "--hazelcast-sources",
      paramLabel = "DIR",
      defaultValue = "chaos/bench",
      description = "The sources of what works with it.")
  private Path hazelcastSources = Path.of("chaos/bench");

  @Option(
      names = "--readme",
      paramLabel = "FILE",
      description =
          "Where the table of each part replaces what stands between the marks of its name.")
  private @Nullable Path readme;

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (!Files.isDirectory(directory)) {
      throw new ParameterException(spec.commandLine(), "--directory: there is no " + directory);
    }
    PrintWriter progress = spec.commandLine().getErr();
    Pace pace = new Pace(rounds, Duration.ofSeconds(seconds), Duration.ofSeconds(warmUpSeconds));
    StarlingNode.Program program =
        new StarlingNode.Program(
            OwnProgram.java(), OwnProgram.entry(), OwnProgram.jvmOptions(), null);
    String environment = BenchmarkEnvironment.describe(RedisNode.version(), hazelcast, directory);
    Map<String, Part> wanted = new LinkedHashMap<>();
    for (String name : parts) {
      wanted.put(name, part(name, new Contest(pace, progress), program, progress));
    }
    for (Map.Entry<String, Part> each : wanted.entrySet()) {
      Path own = Files.createTempDirectory(directory, "starling-compare");
      try (Stage stage = new Stage(own, program)) {
        publish(each.getKey(), environment + '\n' + each.getValue().run(stage));
      }
    }
    return 0;
  }

  private Part part(
      String name, Contest contest, StarlingNode.Program program, PrintWriter progress)
      throws IOException {
    Entries held = new Entries(entries);
    return switch (name) {
      case "one-node" -> new OneNode(contest);
      case "three-nodes" -> new ThreeNodes(contest, hazelcast());
      case "footprint" -> new Footprint();
      case "moves" -> {
        GrowthSpeed speed = new GrowthSpeed(rounds, held, program, hazelcast(), progress);
        yield stage -> speed.run(stage.room());
      }
      case "moves-of-many" -> {
        GrowthSpeed speed = new GrowthSpeed(rounds, held, program, hazelcast(), progress);
        yield stage -> speed.runWithMany(stage.room());
      }
      case "moves-under-load" -> {
        LoadedGrowth growth =
            new LoadedGrowth(oneSession ? program.inOneSession() : program, held, load, progress);
        yield stage -> growth.run(stage.room());
      }
      case "moves-of-written" -> {
        WrittenMoves moves = new WrittenMoves(program, held, progress);
        yield stage -> moves.run(stage.room());
      }
      default ->
          throw new IllegalArgumentException(
              "--part: there is no "
                  + name
                  + ": one-node, three-nodes, footprint, moves, moves-of-many,"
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
