package io.starling.node.client;

import static io.starling.node.client.connection.Arguments.error;
import static io.starling.node.client.connection.ConnectionCommand.answering;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.util.concurrent.Future;
import io.starling.gossip.transport.EventLoops;
import io.starling.node.client.cluster.ClusterView;
import io.starling.node.client.connection.ConnectionCommand;
import io.starling.node.client.connection.ConnectionExtension;
import io.starling.node.client.connection.PortMode;
import io.starling.node.client.io.IdleThread;
import io.starling.node.client.io.NettyLoop;
import io.starling.node.client.keys.AnyKeyRouting;
import io.starling.node.client.keys.KeyRouting;
import io.starling.node.client.keys.RedirectingRouting;
import io.starling.node.client.keys.ScanCoverage;
import io.starling.node.client.keys.SpanningCommands;
import io.starling.node.client.keys.WholeKeyspace;
import io.starling.node.client.limits.AcceptThrottle;
import io.starling.node.client.limits.ConnectionSettings;
import io.starling.node.client.limits.MemoryBudget;
import io.starling.node.client.reply.ReplyStream;
import io.starling.node.client.server.ClientStatistics;
import io.starling.node.client.server.InfoReport;
import io.starling.node.client.server.KeyspaceCensus;
import io.starling.node.client.stats.CommandStatistics;
import io.starling.node.command.NodeQueries;
import io.starling.node.command.reply.Reply;
import io.starling.storage.id.SegmentLayout;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The ports of a node on which clients are served. Bound and drained by the thread that wires the
 * node; connections live in the event loops.
 */
public final class ClientPorts implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ClientPorts.class);
  private static final Duration DRAIN_MAX = Duration.ofSeconds(5);

  /** A whole application may reconnect at once. The kernel caps it at {@code somaxconn}. */
  private static final int BACKLOG = 4096;

  private static final Reply NO_CLUSTER = error("This instance has cluster support disabled");
  private static final WriteBufferWaterMark UNSENT_BYTES =
      new WriteBufferWaterMark(64 * 1024, ReplyStream.PAUSE_BYTES);

  private static final Executor ALLOCATOR = IdleThread.named("starling-arguments");

  private final IoEventLoopGroup loops;
  private final Map<PortMode, ClientPort> ports = new EnumMap<>(PortMode.class);
  private final ClientDirectory directory;
  private final MemoryBudget memory;
  private final IdentityHashMap<Executor, ClientLoop> shared = new IdentityHashMap<>();
  private final ClientStatistics statistics;
  private final InfoReport info;
  private final Map<PortMode, ServerCommands> serverCommands = new EnumMap<>(PortMode.class);
  private final AcceptThrottle accepts;
  private final List<Channel> listening = new ArrayList<>();
  private final Future<?> timeoutWatch;
  private final Future<?> roleWatch;

  /**
   * Ports that are not bound yet.
   *
   * @param loops as {@link EventLoops} opens them; not closed by this class
   * @param settings in force at each moment
   * @param random for RANDOMKEY and client ids; any thread
   */
  public ClientPorts(
      CommandStatistics commands,
      ServedNode node,
      IoEventLoopGroup loops,
      Supplier<ConnectionSettings> settings,
      RandomGenerator random) {
    this.loops = loops;
    this.directory = ClientDirectory.withRandomIds(random);
    this.memory = node.memory();
    this.accepts = new AcceptThrottle(() -> settings.get().limits().maxclients());
    this.statistics = new ClientStatistics(node.facts()::keyEvents, node.metrics(), commands);
    loops.forEach(loop ->
        shared.put(
            loop, new ClientLoop(new NettyLoop(loop), node.metrics().of(loop), node.loop())));
    shared.forEach((loop, own) -> loop.execute(() -> node.loop().watchQueue(own.turns::hasQueue)));
    this.info = new InfoReport(node.facts(), statistics);
    ScanCoverage scans =
        new ScanCoverage(
            node.cluster(), node.router(), node.clusterPort().scanWindow(), System::nanoTime);
    for (PortMode mode : PortMode.values()) {
      CommandDispatch dispatch = dispatch(mode, node, scans, random);
      ports.put(
          mode,
          new ClientPort(
              dispatch, settings, statistics, directory, memory, ALLOCATOR, System::nanoTime));
    }
    timeoutWatch = loops.next().scheduleWithFixedDelay(this::watchTimeouts, 1, 1, TimeUnit.SECONDS);
    roleWatch = loops.next().scheduleWithFixedDelay(scans::sample, 1, 1, TimeUnit.SECONDS);
  }

  private CommandDispatch dispatch(
      PortMode mode, ServedNode node, ScanCoverage scans, RandomGenerator random) {
    ClusterView view = node.cluster();
    SpanningCommands spanning =
        new SpanningCommands(node.router(), node.across().runner(), node.level(), System::nanoTime);
    KeyRouting keys =
        switch (mode) {
          case PLAIN, REPLICA, SENTINEL -> new AnyKeyRouting(spanning);
          case CLUSTER -> new RedirectingRouting(view, scans);
        };
    WholeKeyspace keyspace =
        new WholeKeyspace(spanning, view.layouts(), keys, random, memory.largeRequests());
    Map<String, ConnectionCommand> commands = new HashMap<>();
    commands.putAll(new DiagnosticCommands(statistics.commands()).all());
    KeyspaceCensus census =
        new KeyspaceCensus(
            node.router(),
            node.facts()::keysByLocalCopy,
            SegmentLayout.capacityFor(view.layout().segmentCount()),
            segment -> segment < view.layout().segmentCount() && keys.covers(segment),
            segment -> view.placement(segment).primary(),
            loops.next());
    ServerCommands server =
        new ServerCommands(mode, info, census, node, statistics.commands().wallClock());
    serverCommands.put(mode, server);
    commands.putAll(server.all());
    commands.putAll(
        new DurabilityCommands(
                new SharedSync(keyspace, node.level(), loops.iterator().next()), view, info.saves())
            .all());
    Map<String, ConnectionCommand> ofCluster =
        new HashMap<>(new ClusterCommands(view, keyspace, node.clusterPort()).all());
    if (mode != PortMode.CLUSTER) {
      // StackExchange.Redis takes who answers CLUSTER NODES for a cluster, and leaves this port.
      ofCluster.replaceAll((name, command) -> answering((connection, arguments) -> NO_CLUSTER));
    }
    commands.putAll(ofCluster);
    return new CommandDispatch(mode, commands, node.keyAccess(), keys, keyspace);
  }

  /**
   * Begins to accept clients; blocks until the port is bound.
   *
   * @return the port, where any free one was asked for
   * @throws IOException if the address cannot be bound
   */
  public int bind(ClientListener listener) throws IOException {
    ChannelFuture bound =
        bootstrap(listener).bind(listener.address(), listener.port()).awaitUninterruptibly();
    if (!bound.isSuccess()) {
      String address = listener.address().getHostAddress();
      throw new IOException(
          "cannot listen on %s port %d".formatted(address, listener.port()), bound.cause());
    }
    listening.add(bound.channel());
    return ((InetSocketAddress) bound.channel().localAddress()).getPort();
  }

  private ServerBootstrap bootstrap(ClientListener listener) {
    if (listener.tls() != null) {
      accepts.paceForTls();
    }
    return EventLoops.listening(loops)
        .handler(accepts)
        .option(ChannelOption.SO_BACKLOG, BACKLOG)
        .option(ChannelOption.SO_REUSEADDR, true)
        .childOption(ChannelOption.TCP_NODELAY, true)
        .childOption(ChannelOption.SO_KEEPALIVE, true)
        .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
        .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, UNSENT_BYTES)
        .childHandler(
            new ConnectionInitializer(
                port(listener.mode()), listener, loop -> Objects.requireNonNull(shared.get(loop))));
  }

  private ClientPort port(PortMode mode) {
    ClientPort port = ports.get(mode);
    if (port == null) {
      throw new IllegalStateException("no client port for mode " + mode);
    }
    return port;
  }

  private void watchTimeouts() {
    memory.tick();
    long _ = info.samplePeak();
    long now = System.nanoTime();
    for (ClientConnection connection : directory.all()) {
      connection.closeIfOverdue(now);
    }
  }

  /** Lets scripts call INFO and COMMAND, which answer as on the plain port. */
  public void offerToScripts(NodeQueries queries, int plainPort) {
    Supplier<ConnectionSettings> settings = port(PortMode.PLAIN).settings();
    Objects.requireNonNull(serverCommands.get(PortMode.PLAIN))
        .offerToScripts(
            queries,
            () ->
                new InfoReport.AtPort(
                    PortMode.PLAIN.redisName(),
                    plainPort,
                    settings.get().limits().maxclients(),
                    settings.get().latency()));
  }

  public ClientDirectory directory() {
    return directory;
  }

  /** What clients did so far. */
  public ClientStatistics statistics() {
    return statistics;
  }

  /**
   * Accepts no more clients. Every request that was taken is answered; each connection is closed at
   * a moment that suits its client, within a few seconds unless a reply takes longer.
   *
   * @return completed when the last client is gone; whoever cannot wait for that calls {@link
   *     #close}
   */
  public CompletableFuture<Void> drain() {
    stopListening();
    port(PortMode.PLAIN).dispatch().extensions().forEach(ConnectionExtension::onDrain);
    return directory.drain();
  }

  /**
   * Drains, and waits until the last client is gone: no longer than this, nor than five seconds, or
   * ten if a transaction is still open by then.
   */
  public void drainWithin(Duration limit) {
    CompletableFuture<Void> drained = drain();
    if (await(drained, DRAIN_MAX, limit) || !directory.hasOpenTransaction()) {
      return;
    }
    if (!await(drained, DRAIN_MAX, limit.minus(DRAIN_MAX)) && directory.hasOpenTransaction()) {
      LOG.warn("Closing client connections whose WATCH or MULTI is still open");
    }
  }

  /** Waits for the shorter of two times, and returns false if it has passed. */
  private static boolean await(CompletableFuture<Void> drained, Duration step, Duration limit) {
    try {
      drained.get(Math.max(1, Math.min(step.toNanos(), limit.toNanos())), TimeUnit.NANOSECONDS);
    } catch (TimeoutException | ExecutionException late) {
      LOG.debug("Connection drain did not complete", late);
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return true;
  }

  private void stopListening() {
    for (Channel channel : listening) {
      channel.close().awaitUninterruptibly();
    }
    listening.clear();
  }

  /** Closes ports and connections at once. */
  @Override
  public void close() {
    timeoutWatch.cancel(false);
    roleWatch.cancel(false);
    stopListening();
    for (ClientConnection connection : directory.all()) {
      connection.kill("the node is shutting down");
    }
  }
}
