package io.starling.chaos.harness.arena;

import io.starling.chaos.harness.process.Address;
import io.starling.chaos.harness.process.ClientPort;
import io.starling.chaos.harness.process.ClusterUnderTest;
import io.starling.chaos.harness.process.HttpProbe;
import io.starling.chaos.harness.process.ServerProcess;
import io.starling.chaos.harness.process.StarlingNode;
import io.starling.node.admin.AdminClient;
import io.starling.node.admin.NodeReport;
import io.starling.node.admin.SegmentReport;
import io.starling.node.admin.StatusReport;
import io.starling.node.settings.HostAndPort;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisException;

/** Asks the nodes of a cluster what an operator would, and tells them what to do. */
public final class Operator {
  private static final String RESERVE_METRIC = "starling_reserve_used_bytes";

  private static final long POLL_MILLIS = 250;

  private final ClusterUnderTest cluster;
  private final @Nullable String secret;

  /**
   * @param secret of the cluster; null if its nodes are on this machine
   */
  public Operator(ClusterUnderTest cluster, @Nullable String secret) {
    this.cluster = cluster;
    this.secret = secret;
  }

  /** What nodes know of each other, if they need it. */
  public Optional<String> secret() {
    return Optional.ofNullable(secret);
  }

  /** What a node of the cluster says of it; empty if it does not answer. */
  public Optional<StatusReport> seenBy(ServerProcess node, boolean withSegments) {
    try {
      return Optional.of(client(node).status(withSegments));
    } catch (IOException silent) {
      return Optional.empty();
    }
  }

  /** What the first node that answers says; empty if none does. */
  private Optional<StatusReport> seenByAny(boolean withSegments) {
    return cluster.members().stream()
        .filter(ServerProcess::isRunning)
        .flatMap(node -> seenBy(node, withSegments).stream())
        .findFirst();
  }

  /** All nodes, as the first one that answers sees them. */
  public List<NodeReport> nodes() {
    return seenByAny(/* withSegments= */ false).map(StatusReport::nodes).orElse(List.of());
  }

  /** All segments, as the first node that answers sees them. */
  public List<SegmentReport> segments() {
    return seenByAny(/* withSegments= */ true).map(StatusReport::segments).orElse(List.of());
  }

  /**
   * Which node a process is.
   *
   * @throws IOException if it does not answer
   */
  public String id(ServerProcess node) throws IOException {
    return seenBy(node, /* withSegments= */ false)
        .orElseThrow(() -> new IOException(node.server().name() + " does not respond"))
        .nodeId();
  }

  /**
   * The members by what they call themselves.
   *
   * @throws IOException if one does not answer
   */
  public SortedMap<String, ServerProcess> byId() throws IOException {
    TreeMap<String, ServerProcess> byId = new TreeMap<>();
    for (ServerProcess node : cluster.members()) {
      byId.put(id(node), node);
    }
    return byId;
  }

  /** The report of one node, as it tells of itself. */
  public Optional<NodeReport> self(ServerProcess node) {
    return seenBy(node, /* withSegments= */ false)
        .flatMap(seen ->
            seen.nodes().stream().filter(each -> each.id().equals(seen.nodeId())).findFirst());
  }

  /**
   * How long members lend a primary the right to serve.
   *
   * @throws IOException if the first node does not tell
   */
  public Duration lease() throws IOException {
    Address address = cluster.members().getFirst().server().address(ClientPort.ANY_KEY);
    JedisClientConfig config = DefaultJedisClientConfig.builder().password(secret).build();
    try (Jedis client = new Jedis(address.host(), address.port(), config)) {
      String millis = client.configGet("lease").getOrDefault("lease", "").replace("ms", "");
      return Duration.ofMillis(Long.parseLong(millis));
    } catch (JedisException | NumberFormatException unknown) {
      throw new IOException("no node reports its lease duration", unknown);
    }
  }

  /** Has a node do something, and returns what it says of it. */
  public String tell(ServerProcess node, String action, Map<String, String> parameters)
      throws IOException {
    return client(node).act(action, parameters, secret);
  }

  /**
   * Tells a node the same until it does it.
   *
   * @throws IOException what it says, if it does not in time
   */
  public void persuade(
      ServerProcess node, String action, Map<String, String> parameters, Duration timeout)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (true) {
      try {
        String _ = tell(node, action, parameters);
        return;
      } catch (IOException refused) {
        if (System.nanoTime() - deadline > 0) {
          throw refused;
        }
        Thread.sleep(POLL_MILLIS);
      }
    }
  }

  /**
   * Tells a node that another one will not come back, as soon as it misses that one.
   *
   * @param lost how that one called itself
   * @throws IOException if it does not miss it in time, or refuses
   */
  public void forget(ServerProcess node, String lost, Duration timeout)
      throws IOException, InterruptedException {
    await(
        node.server().name() + " detects the loss of " + lost,
        timeout,
        () ->
            seenBy(node, /* withSegments= */ true).filter(seen -> misses(seen, lost)).isPresent());
    persuade(node, "forget", Map.of("node", lost), timeout);
  }

  /** One that had no copies yet is gone without being missed. */
  private static boolean misses(StatusReport seen, String lost) {
    return seen.nodes().stream().noneMatch(node -> node.id().equals(lost))
        && (seen.away().stream().anyMatch(node -> node.id().equals(lost))
            || seen.segments().stream().noneMatch(each -> each.members().contains(lost)));
  }

  /**
   * Waits for something.
   *
   * @param what in words, as it should be
   * @throws IOException if it is not so in time
   */
  public void await(String what, Duration timeout, BooleanSupplier state)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (!state.getAsBoolean()) {
      if (System.nanoTime() - deadline > 0) {
        throw new IOException("timed out after " + timeout + " waiting until " + what);
      }
      Thread.sleep(POLL_MILLIS);
    }
  }

  /** Waits until nobody has become or ceased to be primary of anything for some seconds. */
  public void awaitSpread(Duration calm, Duration timeout) throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    List<Integer> before = List.of();
    long sinceNanos = System.nanoTime();
    while (System.nanoTime() - deadline < 0 && System.nanoTime() - sinceNanos < calm.toNanos()) {
      Thread.sleep(POLL_MILLIS);
      List<Integer> now = nodes().stream().map(NodeReport::primaries).toList();
      if (!now.equals(before)) {
        before = now;
        sinceNanos = System.nanoTime();
      }
    }
  }

  /**
   * Bytes in the reserves of all nodes, each as its own status and its metrics have it, if not 0.
   */
  public List<String> reservesInUse() {
    List<String> used = new ArrayList<>();
    for (ServerProcess node : cluster.members()) {
      String name = node.server().name();
      long told = self(node).map(report -> report.load().reserveUsedBytes()).orElse(-1L);
      long measured = (long) metric(node, RESERVE_METRIC);
      if (told != 0 || measured != 0) {
        used.add("%s: %,d B in its status, %,d B in its metrics".formatted(name, told, measured));
      }
    }
    return used;
  }

  /**
   * Waits until every reserve is empty.
   *
   * @return those that are not in time
   */
  public List<String> awaitEmptyReserves(Duration timeout) throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    List<String> used = reservesInUse();
    while (!used.isEmpty() && System.nanoTime() - deadline < 0) {
      Thread.sleep(POLL_MILLIS);
      used = reservesInUse();
    }
    return used;
  }

  /**
   * A figure of a node's metrics that has no labels; -1 if it does not tell.
   *
   * @param name as Prometheus has it
   */
  public static double metric(ServerProcess node, String name) {
    return valueOf(name, HttpProbe.get(admin(node), "/metrics").orElse(""));
  }

  /** The same, but it waits as long as the command line would, and fails without an answer. */
  public static double requireMetric(ServerProcess node, String name) throws IOException {
    double value = valueOf(name, client(node).get("/metrics?name[]=" + name));
    if (value < 0) {
      throw new IOException(node.server().name() + " does not report " + name);
    }
    return value;
  }

  private static double valueOf(String name, String metrics) {
    String before = name + " ";
    return metrics
        .lines()
        .filter(line -> line.startsWith(before))
        .mapToDouble(line -> Double.parseDouble(line.substring(before.length())))
        .findFirst()
        .orElse(-1);
  }

  private static AdminClient client(ServerProcess node) {
    Address admin = admin(node);
    return new AdminClient(new HostAndPort(admin.host(), admin.port()));
  }

  /** Where a node listens for operators. */
  public static Address admin(ServerProcess node) {
    if (node.server() instanceof StarlingNode starling) {
      return starling.admin();
    }
    throw new IllegalArgumentException(node.server().name() + " is not a Starling node");
  }
}
