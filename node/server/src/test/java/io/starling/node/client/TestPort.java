package io.starling.node.client;

import io.netty.channel.IoEventLoopGroup;
import io.netty.handler.ssl.SslContext;
import io.starling.gossip.transport.EventLoops;
import io.starling.node.chains.ChainSummary;
import io.starling.node.client.connection.ConnectionExtension;
import io.starling.node.client.connection.PortMode;
import io.starling.node.client.limits.ClientParameters;
import io.starling.node.client.limits.ConnectionSettings;
import io.starling.node.client.limits.Credentials;
import io.starling.node.client.limits.MemoryBudget;
import io.starling.node.client.server.ParameterTable;
import io.starling.node.client.stats.CommandStatistics;
import io.starling.node.level.NodeLevel;
import io.starling.node.metrics.NodeMetrics;
import io.starling.node.routing.Levels;
import io.starling.node.settings.ClientLimits;
import io.starling.node.settings.ClusterPortSettings;
import io.starling.node.transaction.RequestMemory;
import io.starling.storage.id.FeatureLevel;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Client ports of a {@link FakeNode} on loopback, with one event loop. */
final class TestPort implements AutoCloseable {
  static final ClientLimits LIMITS = new ClientLimits(100, 64L << 20, 64L << 20, Duration.ZERO);

  /** Follows from the seed of the port's random numbers. */
  static final long FIRST_CLIENT_ID = new Random(7).nextLong(1L << 52) + 1;

  final FakeNode node = new FakeNode();
  final AtomicReference<ConnectionSettings> settings =
      new AtomicReference<>(ConnectionSettings.of(LIMITS, Credentials.OPEN, true, Levels.DEFAULT));
  final MemoryBudget memory;
  final ClientPorts ports;

  /** Those of a real node: what they do at the end of input is not the same everywhere. */
  private final IoEventLoopGroup loops = EventLoops.open("test", 1);

  final NodeMetrics metrics = new NodeMetrics(loops);

  /** Without a scan window, whose own requests would mix with those of the test. */
  TestPort() {
    this(FeatureLevel.LATEST);
  }

  TestPort(int level) {
    this(
        new ClusterPortSettings(ClusterPortSettings.ReplicaListing.AUTO, Duration.ZERO, false),
        level);
  }

  TestPort(ClusterPortSettings clusterPort) {
    this(clusterPort, FeatureLevel.LATEST);
  }

  private TestPort(ClusterPortSettings clusterPort, int level) {
    this(clusterPort, level, 1L << 30, node -> List.of());
  }

  /** A port that takes large requests, and budgets for a heap of this size. */
  static TestPort forLargeRequests(long heapBytes) {
    TestPort port =
        new TestPort(
            new ClusterPortSettings(ClusterPortSettings.ReplicaListing.AUTO, Duration.ZERO, false),
            FeatureLevel.LATEST,
            heapBytes,
            node -> List.of());
    port.settings.updateAndGet(now -> now.withLargeRequests(48 << 20));
    return port;
  }

  static TestPort with(Function<FakeNode, List<ConnectionExtension>> extensions) {
    return new TestPort(
        new ClusterPortSettings(ClusterPortSettings.ReplicaListing.AUTO, Duration.ZERO, false),
        FeatureLevel.LATEST,
        1L << 30,
        extensions);
  }

  private TestPort(
      ClusterPortSettings clusterPort,
      int level,
      long heapBytes,
      Function<FakeNode, List<ConnectionExtension>> extensions) {
    memory = new MemoryBudget(heapBytes, new RequestMemory(heapBytes / 8 * 3));
    node.level = NodeLevel.inMemory(level);
    ParameterTable parameters = new ParameterTable(ClientParameters.of(settings));
    ports =
        new ClientPorts(
            new CommandStatistics(InstantSource.system(), System::nanoTime),
            new ServedNode(
                node.level,
                node,
                LocalLoop.NONE,
                node.across(),
                node,
                node,
                parameters,
                metrics,
                memory,
                clusterPort,
                extensions.apply(node)),
            loops,
            settings::get,
            new Random(7));
  }

  int bind(PortMode mode) throws IOException {
    return bind(mode, null);
  }

  int bind(PortMode mode, @Nullable SslContext tls) throws IOException {
    return ports.bind(new ClientListener(mode, InetAddress.getLoopbackAddress(), 0, tls));
  }

  RawClient connect(PortMode mode) throws IOException {
    return new RawClient(bind(mode));
  }

  void setLimits(ClientLimits limits) {
    settings.updateAndGet(now -> now.withLimits(limits));
  }

  void requirePassword(String password) {
    Credentials credentials = Credentials.ofPassword(password, null);
    settings.updateAndGet(
        now -> ConnectionSettings.of(now.limits(), credentials, true, now.levels()));
  }

  ChainSummary chains() {
    return loops
        .submit(() -> metrics.of(loops.next()).chains().endSecond())
        .syncUninterruptibly()
        .getNow();
  }

  /** Runs something in the event loop, and waits for it. */
  void inLoop(Runnable task) {
    try {
      loops.submit(task).get(10, TimeUnit.SECONDS);
    } catch (InterruptedException | ExecutionException | TimeoutException broken) {
      throw new IllegalStateException(broken);
    }
  }

  /** Waits until something holds in the event loop. */
  void awaitInLoop(java.util.function.BooleanSupplier condition) {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(10);
    boolean[] holds = new boolean[1];
    while (!holds[0]) {
      if (System.nanoTime() > deadline) {
        throw new IllegalStateException("did not come to hold in 10 s");
      }
      inLoop(() -> holds[0] = condition.getAsBoolean());
    }
  }

  @Override
  public void close() {
    ports.close();
    loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }
}
