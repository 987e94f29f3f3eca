package io.starling.chaos.scenario.overload;

import io.starling.chaos.harness.arena.Arena;
import io.starling.chaos.harness.arena.Operator;
import io.starling.chaos.harness.arena.ScenarioCommand;
import io.starling.chaos.harness.process.ClusterUnderTest;
import io.starling.chaos.harness.process.OwnProgram;
import io.starling.chaos.harness.process.ServerProcess;
import io.starling.chaos.harness.process.StarlingNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** {@code starling overload}. */
@Command(
    name = "overload",
    header = "Check that bulk loads slow clients down and never fail them.",
    description =
        "%nStarts three nodes with default settings and runs each load as fast as they take it. A load"
            + " passes if every reply is right, no segment fails over, and other clients are served.",
    footer = {
      "%nExamples:",
      "    starling overload set:100k:1x4000 append:2mb:1x1000",
      "    starling overload --resize --with-secret set:8mb:4x10:tag",
      "%nExit codes: 0 all loads passed, 1 a load failed, 2 invalid arguments."
    })
public final class OverloadCommand extends ScenarioCommand {
  private static final int NODES = 3;
  private static final Duration START_TIMEOUT = Duration.ofMinutes(3);
  private static final Duration MOVE_TIMEOUT = Duration.ofMinutes(15);

  @Parameters(
      arity = "1..*",
      paramLabel = "LOAD",
      converter = LoadConverter.class,
      description = "set|append:SIZE:CONNECTIONSxDEPTH[:tag]. With :tag all keys share a hash tag.")
  private List<BulkLoad> loads = new ArrayList<>();

  @Option(
      names = "--duration",
      paramLabel = "SECONDS",
      description = "How long each load writes. Default: ${DEFAULT-VALUE}.")
  private int seconds = 10;

  @Option(
      names = "--resize",
      description = "Continue the last load until a fourth node has joined and has been drained.")
  private boolean resize;

  @Option(names = "--with-secret", description = "Give the cluster a secret.")
  private boolean withSecret;

  @Option(
      names = "--jar",
      paramLabel = "FILE",
      description = "Starling jar to test. Default: this one.")
  private @Nullable Path jar;

  @Option(
      names = "--jvm-option",
      paramLabel = "OPTION",
      description = "Passed to the JVM of each node; may be repeated.")
  private List<String> jvmOptions = new ArrayList<>();

  @Option(
      names = "--node-option",
      paramLabel = "OPTION",
      description = "Passed to each node, such as --node-option=--io-uring=never; may be repeated.")
  private List<String> nodeOptions = new ArrayList<>();

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (seconds < 1) {
      throw usageError("--duration must be at least 1");
    }
    String secret = withSecret ? UUID.randomUUID().toString() : null;
    List<String> entry = jar == null ? OwnProgram.entry() : OwnProgram.entry(jar);
    StarlingNode.Program program =
        new StarlingNode.Program(
            OwnProgram.java(),
            entry,
            Stream.concat(OwnProgram.jvmOptions().stream(), jvmOptions.stream()).toList(),
            secret,
            nodeOptions,
            entry,
            /* ownSessions= */ true);
    try (Arena arena = Arena.open(program, NODES, resize ? 1 : 0, Optional.empty())) {
      OverloadReport result = runLoads(arena.cluster(), arena.operator());
      arena.settle(result, progress());
      return print(result);
    }
  }

  private OverloadReport runLoads(ClusterUnderTest cluster, Operator operator)
      throws InterruptedException {
    operator.awaitSpread(Duration.ofSeconds(5), START_TIMEOUT);
    List<OverloadReport.Row> rows = new ArrayList<>();
    for (BulkLoad load : loads) {
      OverloadRun.Step meanwhile =
          () -> {
            Thread.sleep(Duration.ofSeconds(seconds));
            if (resize && rows.size() == loads.size() - 1) {
              joinAndDrain(cluster, operator);
            }
          };
      rows.add(
          new OverloadRun(cluster.members(), cluster.password(), load)
              .run(meanwhile, () -> failovers(cluster)));
      progress().println(rows.getLast().line());
    }
    return OverloadReport.of(rows);
  }

  private static long failovers(ClusterUnderTest cluster) {
    return cluster.members().stream()
        .mapToLong(node -> (long) Operator.metric(node, "starling_failovers_total"))
        .sum();
  }

  private void joinAndDrain(ClusterUnderTest cluster, Operator operator)
      throws IOException, InterruptedException {
    ServerProcess newcomer = cluster.processes().getLast();
    int share = operator.segments().size() * NODES / (NODES + 1);
    long startNanos = System.nanoTime();
    cluster.join(newcomer, START_TIMEOUT);
    operator.await(
        "the new node holds nine tenths of its share and leads segments",
        MOVE_TIMEOUT,
        () ->
            operator
                .self(newcomer)
                .filter(node -> node.copies() >= share * 9 / 10 && node.primaries() > 0)
                .isPresent());
    progress()
        .println(
            "The fourth node was filled in "
                + Duration.ofNanos(System.nanoTime() - startNanos).toSeconds()
                + " s.");
    progress().println(operator.tell(newcomer, "drain", Map.of()).strip());
    operator.await(
        "the drained node is empty",
        MOVE_TIMEOUT,
        () -> operator.self(newcomer).filter(node -> node.copies() == 0).isPresent());
  }

  static final class LoadConverter implements ITypeConverter<BulkLoad> {
    @Override
    public BulkLoad convert(String text) {
      try {
        return BulkLoad.parse(text);
      } catch (IllegalArgumentException wrong) {
        throw new TypeConversionException(wrong.getMessage());
      }
    }
  }
}
