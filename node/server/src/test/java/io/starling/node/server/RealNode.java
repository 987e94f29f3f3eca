package io.starling.node.server;

import io.starling.node.admin.AdminClient;
import io.starling.node.admin.NodeReport;
import io.starling.node.admin.SegmentReport;
import io.starling.node.admin.SegmentState;
import io.starling.node.admin.StatusReport;
import io.starling.node.settings.HostAndPort;
import io.starling.node.settings.NodeSettings;
import io.starling.node.settings.Setting;
import io.starling.node.settings.SettingSources;
import io.starling.node.settings.SettingsFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import redis.clients.jedis.ClientSetInfoConfig;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;

/** A whole node in this process, with real ports, disk and clocks. */
public final class RealNode implements AutoCloseable {
  private static final int PORTS = 2_500;

  /** Each test JVM has its own range, below the ports that Linux gives to outgoing connections. */
  private static final int LOWEST_PORT =
      11_000 + Integer.getInteger("starling.test.fork", 0) % 8 * PORTS;

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  /** Leaves the processors to the nodes between two looks. */
  private static final long LOOK_MILLIS = 20;

  /** Much longer than a node lets a client wait, so that slowness alone fails no test. */
  static final int CLIENT_MILLIS = 20_000;

  private static final HttpClient HTTP = HttpClient.newHttpClient();

  private static int nextPort = (int) (ProcessHandle.current().pid() * 89 % PORTS);

  private final NodeSettings settings;
  private final Node node;
  private boolean stopped;

  private RealNode(NodeSettings settings, Node node) {
    this.settings = settings;
    this.node = node;
  }

  /** Starts the first node of a cluster of a few segments. */
  public static RealNode found(Path data, Map<Setting, String> more) throws StartRefusedException {
    Map<Setting, String> flags = new EnumMap<>(Setting.class);
    flags.put(Setting.SEGMENTS, "4");
    flags.putAll(more);
    return start(data, flags);
  }

  /** Starts a node that joins this one's cluster. */
  public RealNode join(Path data, Map<Setting, String> more) throws StartRefusedException {
    Map<Setting, String> flags = new EnumMap<>(Setting.class);
    flags.put(Setting.SEED, "127.0.0.1:" + settings.network().peerPort());
    flags.putAll(more);
    return start(data, flags);
  }

  private static RealNode start(Path data, Map<Setting, String> flags)
      throws StartRefusedException {
    flags.put(Setting.DATA, data.toString());
    for (Setting port :
        new Setting[] {Setting.PORT, Setting.CLUSTER_PORT, Setting.PEER_PORT, Setting.ADMIN_PORT}) {
      flags.computeIfAbsent(port, _ -> Integer.toString(freePort()));
    }
    NodeSettings settings =
        NodeSettings.from(SettingSources.of(flags, Map.of(), SettingsFile.empty()));
    return new RealNode(settings, Node.start(settings));
  }

  /** Starts it again, with the same data and ports. */
  public RealNode restart() throws StartRefusedException {
    return new RealNode(settings, Node.start(settings));
  }

  static synchronized int freePort() {
    for (int tried = 0; tried < PORTS; tried++) {
      int port = LOWEST_PORT + nextPort;
      nextPort = (nextPort + 1) % PORTS;
      try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
        return socket.getLocalPort();
      } catch (IOException taken) {
        // The next one.
      }
    }
    throw new IllegalStateException("no port is free");
  }

  NodeSettings settings() {
    return settings;
  }

  public HostAndPort admin() {
    return new HostAndPort("127.0.0.1", settings.network().adminPort());
  }

  public int port() {
    return settings.network().port();
  }

  public int clusterPort() {
    return settings.network().clusterPort();
  }

  /** A client of the port that answers for every key. It sends nothing of its own accord. */
  public Jedis client() {
    return new Jedis(
        new redis.clients.jedis.HostAndPort("127.0.0.1", port()),
        DefaultJedisClientConfig.builder()
            .timeoutMillis(CLIENT_MILLIS)
            .clientSetInfoConfig(ClientSetInfoConfig.DISABLED)
            .build());
  }

  /** The body that the admin port answers. */
  String page(String path) throws IOException, InterruptedException {
    URI uri = URI.create("http://" + admin() + path);
    return HTTP.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString()).body();
  }

  /** Waits until this node sees the cluster in some state. */
  public StatusReport await(Predicate<StatusReport> state) throws InterruptedException {
    return await("a state of the cluster", () -> new AdminClient(admin()).status(true), state);
  }

  /** Waits until a page of the admin port is as wanted. */
  public String awaitPage(String path, Predicate<String> wanted) throws InterruptedException {
    return await(path, () -> page(path), wanted);
  }

  /** Waits until this node does something as wanted. */
  String awaitAnswer(String action, Map<String, String> parameters, Predicate<String> wanted)
      throws InterruptedException {
    AdminClient client = new AdminClient(admin());
    return await(action, () -> client.act(action, parameters, null), wanted);
  }

  /** Makes this node the primary of a segment, and waits until all nodes report that. */
  public void takeOver(int segment) throws InterruptedException {
    AdminClient client = new AdminClient(admin());
    await(
        "the move",
        () -> {
          StatusReport status = client.status(true);
          if (status.segments().get(segment).primary().equals(status.nodeId())) {
            return disagreement(status, segment);
          }
          return client.act(
              "cluster/move", Map.of("segment", "" + segment, "to", status.nodeId()), null);
        },
        String::isEmpty);
  }

  /** Empty if every node reports that the given one serves the segment. */
  private static String disagreement(StatusReport primary, int segment) throws IOException {
    for (NodeReport node : primary.nodes()) {
      AdminClient client = new AdminClient(new HostAndPort(node.host(), node.adminPort()));
      SegmentReport seen = client.status(true).segments().get(segment);
      if (!seen.primary().equals(primary.nodeId()) || seen.state() != SegmentState.OPEN) {
        return node.id() + " reports " + seen;
      }
    }
    return "";
  }

  public interface Look<T> {
    T take() throws IOException, InterruptedException;
  }

  /** Looks again and again; a look that fails, because the machine is busy, is one of them. */
  public static <T> T await(String what, Look<T> look, Predicate<T> wanted)
      throws InterruptedException {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    Object last = "nothing was seen";
    while (System.nanoTime() - deadline < 0) {
      try {
        T seen = look.take();
        if (wanted.test(seen)) {
          return seen;
        }
        last = seen;
      } catch (IOException late) {
        last = late;
      }
      TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
    }
    throw new IllegalStateException(what + " did not come within " + TIMEOUT + ": " + last);
  }

  /** Waits until this node can answer for every key, and sees so many nodes. */
  public StatusReport awaitReady(int nodes) throws InterruptedException {
    return await(report ->
        report.ready()
            && report.nodes().size() == nodes
            && report.totals().withoutPrimary() == 0
            && report.totals().unverified() == 0
            && report.totals().underReplicated() == 0);
  }

  /** Waits until it stops by itself; false if it failed. */
  boolean awaitStopped() throws InterruptedException {
    return node.awaitStopped();
  }

  /** Stops it as SIGTERM does. */
  void stop() {
    stop(TIMEOUT);
  }

  /** Stops it, without a hand-over. */
  @Override
  public void close() {
    stop(Duration.ofMillis(3));
  }

  private synchronized void stop(Duration limit) {
    if (!stopped) {
      stopped = true;
      node.stop(limit);
    }
  }
}
