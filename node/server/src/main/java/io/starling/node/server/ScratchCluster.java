package io.starling.node.server;

import io.starling.gossip.agreement.Configuration;
import io.starling.node.admin.AdminAction.Outcome;
import io.starling.node.settings.NetworkSettings;
import io.starling.node.settings.NodeSettings;
import io.starling.node.settings.Setting;
import io.starling.node.settings.SettingSources;
import io.starling.node.settings.SettingsFile;
import io.starling.storage.id.NodeId;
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
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Four small nodes in this process, whose roles and copies keep moving. They listen on loopback
 * only, and need a secret that never leaves the process. For one thread.
 */
public final class ScratchCluster implements AutoCloseable {
  /** Where all its ports are. */
  public static final String HOST = "127.0.0.1";

  /** One more than a segment has copies. */
  private static final int NODES = 4;

  private static final List<Setting> PORTS =
      List.of(Setting.PORT, Setting.CLUSTER_PORT, Setting.PEER_PORT, Setting.ADMIN_PORT);
  private static final Duration CHANGE_INTERVAL = Duration.ofMillis(200);

  /** How much moves. */
  enum Activity {
    /** Beside a node that serves. */
    LIGHT(8, 1, false),

    /**
     * For the start-up cache. The last node is filled as in a real join, and enough moves overlap
     * for ticks and late messages to meet their short phases.
     */
    HEAVY(32, 8, true);

    private final int segments;
    private final int movesAtOnce;
    private final boolean balances;

    Activity(int segments, int movesAtOnce, boolean balances) {
      this.segments = segments;
      this.movesAtOnce = movesAtOnce;
      this.balances = balances;
    }
  }

  private final String secret = UUID.randomUUID().toString();
  private final List<NodeSettings> planned;
  private final Activity activity;
  private final BiConsumer<String, Throwable> failed;
  private final List<Node> nodes = new ArrayList<>();
  private long changedAtNanos;
  private int moves;

  /**
   * Starts no node yet.
   *
   * @param model the real node, whose code paths these are to take
   * @param failed is told of what would halt a real node
   */
  ScratchCluster(
      Path directory, NodeSettings model, Activity activity, BiConsumer<String, Throwable> failed)
      throws IOException {
    Map<Setting, String> flags = new EnumMap<>(Setting.class);
    flags.put(Setting.SECRET, secret);
    flags.put(Setting.ADMIN_AUTH, "always");
    flags.put(Setting.SEGMENTS, String.valueOf(activity.segments));
    flags.put(Setting.LOOPS, String.valueOf(Math.min(2, model.process().loops())));
    flags.put(Setting.IO_URING, model.process().ioUring().name().toLowerCase(Locale.ROOT));
    flags.put(Setting.LEASE, "2s");
    flags.put(Setting.RAMP, "100ms");
    flags.put(Setting.PROBATION, "1s");
    // So that copies last long enough to meet requests.
    flags.put(Setting.MOVE_BANDWIDTH, "2mb");
    this.planned = plan(directory, NODES, flags);
    this.activity = activity;
    this.failed = failed;
  }

  /** The settings of nodes on free ports. The first is the seed of the others. */
  public static List<NodeSettings> plan(Path directory, int count, Map<Setting, String> common)
      throws IOException {
    List<Integer> ports = freePorts(count * PORTS.size());
    List<NodeSettings> all = new ArrayList<>();
    for (int node = 0; node < count; node++) {
      Map<Setting, String> flags = new EnumMap<>(Setting.class);
      flags.putAll(common);
      flags.put(Setting.DATA, directory.resolve("node-" + (node + 1)).toString());
      flags.put(Setting.BIND, HOST);
      for (int i = 0; i < PORTS.size(); i++) {
        flags.put(PORTS.get(i), String.valueOf(ports.get(node * PORTS.size() + i)));
      }
      if (node > 0) {
        flags.put(Setting.SEED, HOST + ":" + all.getFirst().network().peerPort());
      }
      all.add(NodeSettings.from(SettingSources.of(flags, Map.of(), SettingsFile.empty())));
    }
    return all;
  }

  /** All are held until the last is found: one that was let go may be handed out again. */
  private static List<Integer> freePorts(int count) throws IOException {
    List<ServerSocket> sockets = new ArrayList<>();
    try {
      for (int i = 0; i < count; i++) {
        sockets.add(new ServerSocket(0, 1, InetAddress.getAllByName(HOST)[0]));
      }
      return sockets.stream().map(ServerSocket::getLocalPort).toList();
    } finally {
      for (ServerSocket socket : sockets) {
        socket.close();
      }
    }
  }

  /** Deletes a directory with all its contents, if it exists. */
  public static void delete(Path directory) throws IOException {
    if (Files.exists(directory)) {
      try (Stream<Path> below = Files.walk(directory)) {
        for (Path path : below.sorted(Comparator.reverseOrder()).toList()) {
          Files.deleteIfExists(path);
        }
      }
    }
  }

  /**
   * Runs a cluster under load until its segments have moved for some time, and leaves its files.
   */
  public static void exercise(Path directory, NodeSettings model, Duration time)
      throws IOException, StartRefusedException {
    try (ScratchCluster cluster =
            new ScratchCluster(directory, model, Activity.HEAVY, (reason, cause) -> {});
        ScratchLoad load = new ScratchLoad(cluster)) {
      while (cluster.size() < NODES) {
        cluster.change(System.nanoTime());
        load.round();
      }
      long start = System.nanoTime();
      for (long now = start; now - start < time.toNanos(); now = System.nanoTime()) {
        // At first only the fill of the last node moves anything.
        if (now - start > time.toNanos() / 3) {
          cluster.change(now);
        }
        load.round();
      }
    }
  }

  /** Starts the next node or moves segments, if that is due. Returns whether it was. */
  boolean change(long nowNanos) throws StartRefusedException {
    if (!nodes.isEmpty() && nowNanos - changedAtNanos < CHANGE_INTERVAL.toNanos()) {
      return false;
    }
    if (nodes.size() < NODES) {
      Node node = Node.start(planned.get(nodes.size()), new NodeExit(failed));
      nodes.add(node);
      if (!activity.balances) {
        ask(node, "pause-moves", Map.of());
      }
    } else {
      for (int i = 0; i < activity.movesAtOnce; i++) {
        int segment = moves++ % activity.segments;
        move(segment, id((primaryOf(segment) + 1) % NODES));
      }
    }
    changedAtNanos = System.nanoTime();
    return true;
  }

  /** A target that is no member gets a copy first. */
  private void move(int segment, NodeId to) {
    ask(nodes.get(primaryOf(segment)), "move", Map.of("segment", "" + segment, "to", to.toHex()));
  }

  private NodeId id(int node) {
    return nodes.get(node).parts().disk().nodeId();
  }

  /** A refusal does no harm. */
  private static void ask(Node node, String action, Map<String, String> parameters) {
    Outcome _ = Objects.requireNonNull(node.actions().get(action)).perform(parameters);
  }

  /** The nodes that have started. */
  int size() {
    return nodes.size();
  }

  int segments() {
    return activity.segments;
  }

  NetworkSettings network(int node) {
    return planned.get(node).network();
  }

  String password() {
    return secret;
  }

  /** The index of the node that the first one takes for the primary. */
  int primaryOf(int segment) {
    Configuration known = nodes.getFirst().parts().configurations().of(segment);
    for (int node = 1; known != null && node < nodes.size(); node++) {
      if (id(node).equals(known.primary())) {
        return node;
      }
    }
    return 0;
  }

  /** Stops the nodes together, since each takes over a second, and leaves their files. */
  @Override
  public void close() {
    try (ExecutorService threads =
        Executors.newThreadPerTaskExecutor(Thread.ofPlatform().daemon().factory())) {
      nodes.forEach(node -> threads.execute(() -> stop(node)));
    }
  }

  private void stop(Node node) {
    try {
      node.stop(Duration.ZERO);
    } catch (RuntimeException e) {
      failed.accept("failure to stop a scratch node", e);
    }
  }
}
