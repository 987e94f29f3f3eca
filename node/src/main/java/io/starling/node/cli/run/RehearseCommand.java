package io.starling.node.cli.run;

import io.starling.node.admin.AdminClient;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.server.NodeLauncher;
import io.starling.node.server.RunningNode;
import io.starling.node.server.ScratchCluster;
import io.starling.node.server.StartRefusedException;
import io.starling.node.settings.HostAndPort;
import io.starling.node.settings.NodeSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/**
 * {@code starling rehearse}: a small cluster within this process that is founded, joined, used,
 * restarted and stopped. The launcher has the virtual machine watch it, and keeps what it learned
 * of the program for the starts to come.
 */
@Command(
    name = "warm-up",
    aliases = "rehearse",
    hidden = true,
    header = "Run a small cluster once to train the JVM's start-up cache.",
    mixinStandardHelpOptions = true)
final class RehearseCommand implements Callable<Integer> {
  private static final Duration READY_MAX = Duration.ofSeconds(60);
  private static final Duration STOP_MAX = Duration.ofSeconds(5);

  /** Long enough for the profiles to show overload, handovers and copies. */
  private static final Duration MOVES = Duration.ofSeconds(12);

  private static final long LOOK_MILLIS = 50;

  private final NodeLauncher launcher;

  RehearseCommand(NodeLauncher launcher) {
    this.launcher = launcher;
  }

  @Override
  public Integer call()
      throws IOException, StartRefusedException, CommandFailedException, InterruptedException {
    Path directory = Files.createTempDirectory("starling-rehearsal");
    List<Stage> stages = new ArrayList<>();
    try {
      ScratchCluster.plan(directory, 3, Map.of()).forEach(node -> stages.add(new Stage(node)));
      perform(stages);
      stages.forEach(Stage::stop);
      ScratchCluster.exercise(directory.resolve("moves"), stages.getFirst().settings, MOVES);
      return 0;
    } finally {
      for (Stage stage : stages) {
        stage.stop();
      }
      ScratchCluster.delete(directory);
    }
  }

  private static void perform(List<Stage> stages)
      throws StartRefusedException, CommandFailedException, InterruptedException {
    Stage first = stages.getFirst();
    Stage last = stages.getLast();
    for (Stage stage : stages) {
      stage.start();
    }
    awaitReady(stages);
    putLoadOn(first);
    readConsole(first);
    last.stop();
    last.start();
    awaitReady(stages);
  }

  private static void awaitReady(List<Stage> stages)
      throws CommandFailedException, InterruptedException {
    long deadline = System.nanoTime() + READY_MAX.toNanos();
    while (!stages.stream().allMatch(stage -> new AdminClient(stage.admin()).ready())) {
      if (System.nanoTime() - deadline >= 0) {
        throw new CommandFailedException("the warm-up cluster was not ready within " + READY_MAX);
      }
      TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
    }
  }

  private static void readConsole(Stage stage) {
    for (String report : List.of("overview", "segments", "decisions", "history?step=second")) {
      try {
        String _ = new AdminClient(stage.admin()).get("/api/cluster/" + report);
      } catch (IOException slow) {
        // A report that is not ready in time still loads its classes.
      }
    }
  }

  /**
   * Cluster clients, and then plain ones that pipeline, so that requests are forwarded and grouped.
   */
  private static void putLoadOn(Stage stage) {
    bench("--admin=" + stage.admin());
    bench(
        "--host=" + ScratchCluster.HOST,
        "--port=" + stage.settings.network().port(),
        "--closed-loop",
        "--pipeline=16",
        "--key-count=10000",
        "--value-size=3000");
  }

  private static void bench(String... options) {
    List<String> arguments = new ArrayList<>(List.of("--duration=1", "--read-ratio=0.5"));
    arguments.addAll(List.of(options));
    int _ = new CommandLine(new BenchCommand()).execute(arguments.toArray(String[]::new));
  }

  /** One node, which can start again. */
  private final class Stage {
    private final NodeSettings settings;
    private @Nullable RunningNode node;

    Stage(NodeSettings settings) {
      this.settings = settings;
    }

    HostAndPort admin() {
      return new HostAndPort(ScratchCluster.HOST, settings.network().adminPort());
    }

    void start() throws StartRefusedException {
      node = launcher.start(settings);
    }

    void stop() {
      RunningNode running = node;
      if (running != null) {
        running.stop(STOP_MAX);
        node = null;
      }
    }
  }
}
