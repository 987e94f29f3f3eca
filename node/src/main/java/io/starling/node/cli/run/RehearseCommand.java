package io.starling.node.cli.run;

import io.starling.node.admin.AdminClient;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.server.NodeLauncher;
import io.starling.node.server.RunningNode;
import io.starling.node.server.StartRefusedException;
import io.starling.node.settings.HostAndPort;
import io.starling.node.settings.NodeSettings;
import io.starling.node.settings.Setting;
import io.starling.node.settings.SettingSources;
import io.starling.node.settings.SettingsFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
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
  private static final String HOST = "127.0.0.1";
  private static final int NODES = 3;
  private static final int PORTS_OF_A_NODE = 4;
  private static final Duration READY_MAX = Duration.ofSeconds(60);
  private static final Duration STOP_MAX = Duration.ofSeconds(5);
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
      List<Integer> ports = freePorts(NODES * PORTS_OF_A_NODE);
      for (int number = 1; number <= NODES; number++) {
        List<Integer> own = ports.subList((number - 1) * PORTS_OF_A_NODE, number * PORTS_OF_A_NODE);
        stages.add(new Stage(directory.resolve("node-" + number), own));
      }
      perform(stages);
      return 0;
    } finally {
      for (Stage stage : stages) {
        stage.stop();
      }
      delete(directory);
    }
  }

  private static void perform(List<Stage> stages)
      throws StartRefusedException, CommandFailedException, InterruptedException {
    Stage first = stages.getFirst();
    Stage last = stages.getLast();
    for (Stage stage : stages) {
      stage.start(first);
    }
    awaitReady(stages);
    putLoadOn(first);
    readConsole(first);
    last.stop();
    last.start(first);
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
        String unused = new AdminClient(stage.admin()).get("/api/cluster/" + report);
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
        "--host=" + HOST,
        "--port=" + stage.ports.getFirst(),
        "--closed-loop",
        "--pipeline=16",
        "--key-count=10000",
        "--value-size=3000");
  }

  private static void bench(String... options) {
    List<String> arguments = new ArrayList<>(List.of("--duration=1", "--read-ratio=0.5"));
    arguments.addAll(List.of(options));
    int unused = new CommandLine(new BenchCommand()).execute(arguments.toArray(String[]::new));
  }

  static void delete(Path directory) throws IOException {
    try (Stream<Path> below = Files.walk(directory)) {
      for (Path path : below.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(path);
      }
    }
  }

  /** One node and where it is. */
  private final class Stage {
    private final EnumMap<Setting, String> flags = new EnumMap<>(Setting.class);
    private final List<Integer> ports;
    private @Nullable RunningNode node;

    Stage(Path directory, List<Integer> ports) {
      this.ports = ports;
      flags.put(Setting.DATA, directory.toString());
      flags.put(Setting.BIND, HOST);
      flags.put(Setting.PORT, String.valueOf(ports.get(0)));
      flags.put(Setting.CLUSTER_PORT, String.valueOf(ports.get(1)));
      flags.put(Setting.PEER_PORT, String.valueOf(ports.get(2)));
      flags.put(Setting.ADMIN_PORT, String.valueOf(ports.get(3)));
    }

    HostAndPort admin() {
      return new HostAndPort(HOST, ports.get(3));
    }

    void start(Stage seed) throws StartRefusedException {
      if (seed != this) {
        flags.put(Setting.SEED, HOST + ":" + seed.ports.get(2));
      }
      node =
          launcher.start(
              NodeSettings.from(SettingSources.of(flags, Map.of(), SettingsFile.empty())));
    }

    void stop() {
      RunningNode running = node;
      if (running != null) {
        running.stop(STOP_MAX);
        node = null;
      }
    }
  }

  /** All are held until the last is found: one that was let go may be handed out again. */
  private static List<Integer> freePorts(int count) throws IOException {
    List<ServerSocket> sockets = new ArrayList<>();
    List<Integer> ports = new ArrayList<>();
    try {
      for (int i = 0; i < count; i++) {
        ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        sockets.add(socket);
        ports.add(socket.getLocalPort());
      }
    } finally {
      for (ServerSocket socket : sockets) {
        socket.close();
      }
    }
    return ports;
  }
}
