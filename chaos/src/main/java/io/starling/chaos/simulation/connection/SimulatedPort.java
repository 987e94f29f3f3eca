package io.starling.chaos.simulation.connection;

import io.starling.chaos.simulation.cluster.Cluster;
import io.starling.chaos.simulation.cluster.NodeProcess;
import io.starling.chaos.simulation.cluster.PeerMessage;
import io.starling.chaos.simulation.services.PortInputs;
import io.starling.chaos.simulation.services.SimulatedServices;
import io.starling.node.catalog.MemoryCatalog;
import io.starling.node.client.ClientConnection;
import io.starling.node.client.ClientDirectory;
import io.starling.node.client.ClientLoop;
import io.starling.node.client.ClientPort;
import io.starling.node.client.CommandDispatch;
import io.starling.node.client.KeyAccess;
import io.starling.node.client.LocalLoop;
import io.starling.node.client.blocking.BlockedClients;
import io.starling.node.client.cluster.ClusterView;
import io.starling.node.client.connection.ConnectionCommand;
import io.starling.node.client.connection.ConnectionExtension;
import io.starling.node.client.connection.CrossSegment;
import io.starling.node.client.connection.LevelGate;
import io.starling.node.client.connection.PortMode;
import io.starling.node.client.io.ClientSocket;
import io.starling.node.client.keys.AnyKeyRouting;
import io.starling.node.client.keys.SpanningCommands;
import io.starling.node.client.keys.WholeKeyspace;
import io.starling.node.client.limits.ConnectionSettings;
import io.starling.node.client.limits.Credentials;
import io.starling.node.client.limits.MemoryBudget;
import io.starling.node.client.pubsub.Broker;
import io.starling.node.client.pubsub.PubSubService;
import io.starling.node.client.script.ScriptExtension;
import io.starling.node.client.server.ClientStatistics;
import io.starling.node.client.server.ServerFacts;
import io.starling.node.client.stats.CommandStatistics;
import io.starling.node.client.tracking.Tracker;
import io.starling.node.client.tracking.TrackingService;
import io.starling.node.command.Command;
import io.starling.node.command.observe.ChangeNotice;
import io.starling.node.command.table.CommandTable;
import io.starling.node.level.NodeLevel;
import io.starling.node.metrics.NodeMetrics;
import io.starling.node.pubsub.KeyspaceEvents;
import io.starling.node.pubsub.PubSubMessage;
import io.starling.node.routing.Levels;
import io.starling.node.routing.SegmentRouter;
import io.starling.node.settings.ClientLimits;
import io.starling.node.transaction.RequestMemory;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** The plain port of a process: the server's classes, wired as {@code ClientServer} does. */
final class SimulatedPort implements PortInputs {
  private static final int CLIENTS_MAX = 1_000_000;
  private static final long HEAP_BYTES = 1L << 30;
  private static final ConnectionSettings SMALL_REQUESTS =
      ConnectionSettings.of(
              new ClientLimits(CLIENTS_MAX, 64L << 20, 64L << 20, Duration.ZERO),
              Credentials.OPEN,
              /* protectedMode= */ false,
              Levels.DEFAULT)
          .withIsolatedMset(true);
  private static final ConnectionSettings LARGE_REQUESTS =
      SMALL_REQUESTS.withLargeRequests(1 << 20);

  private final PortNode node;
  private final SplittableRandom random;
  private final BlockedClients blocked;
  private final Tracker tracker;
  private final Broker broker;
  private final ClientLoop loop;
  private final ClientPort port;
  private boolean publishes;

  private SimulatedPort(PortNode node) {
    NodeLevel level = node.cluster().level();
    NodeId self = node.process().id();
    SegmentRouter router = node.router();
    ClusterView view = new PortView(node.process());
    NodeMetrics metrics = new NodeMetrics(List.of(node));
    MemoryBudget memory = new MemoryBudget(HEAP_BYTES, new RequestMemory(HEAP_BYTES));
    CrossSegment across = new CrossSegment(node.runner(), level);
    this.node = node;
    this.random = new SplittableRandom(node.cluster().queue().steps() + self.low());
    this.blocked =
        new BlockedClients(
            router,
            new CrossSegment(across.runner(), node.cluster().sabotage().levelOfPops(level)),
            view,
            random.nextLong());
    this.tracker = new Tracker(self, node.layouts(), () -> router, node);
    this.broker =
        new Broker(
            (to, message) -> node.process().send(to, new PeerMessage.PubSub(message)),
            node.cluster().queue().steps(),
            level,
            node);
    this.loop = new ClientLoop(node, metrics.of(node), LocalLoop.NONE);
    SpanningCommands spanning =
        new SpanningCommands(router, across.runner(), level, node::nanoTime);
    AnyKeyRouting keys = new AnyKeyRouting(spanning);
    this.port =
        new ClientPort(
            new CommandDispatch(
                PortMode.PLAIN,
                ownCommands(),
                new KeyAccess(router, across, view, memory, () -> false, extensions(across)),
                keys,
                new WholeKeyspace(spanning, node.layouts(), keys, random, memory.largeRequests())),
            () -> level.current() >= FeatureLevel.ELASTIC ? LARGE_REQUESTS : SMALL_REQUESTS,
            new ClientStatistics(
                () -> new ServerFacts.KeyEvents(0, 0, 0, 0, 0),
                metrics,
                new CommandStatistics(
                    () -> Instant.ofEpochMilli(node.process().now().wallMillis()), node::nanoTime)),
            new ClientDirectory(),
            memory,
            node,
            node::nanoTime);
    blocked.followEpochs(node);
  }

  /** Opens it on first use. */
  static SimulatedPort of(Cluster cluster, NodeProcess process) {
    if (process.port() instanceof SimulatedPort open) {
      return open;
    }
    SimulatedPort opened =
        new SimulatedPort(new PortNode(cluster, process, new RequestDelays(cluster.queue())));
    process.open(opened);
    return opened;
  }

  private List<ConnectionExtension> extensions(CrossSegment across) {
    List<ConnectionExtension> all = new ArrayList<>();
    all.add(new LevelGate(across.level()));
    all.add(new ScriptExtension(SimulatedServices.newScripting(), across, () -> false, node));
    all.add(blocked);
    all.addAll(
        new PubSubService(broker, broker, new MemoryCatalog(), across.level(), KeyspaceEvents.NONE)
            .extensions());
    all.add(new TrackingService(tracker, across.level(), random));
    return all;
  }

  /** SYNC, and the commands that a planted bug takes past the order of their connection. */
  private Map<String, ConnectionCommand> ownCommands() {
    Map<String, ConnectionCommand> commands = new TreeMap<>();
    commands.put(
        "sync",
        ConnectionCommand.inOrder((connection, arguments, reply) ->
            new SnapshotExport(node, random.nextLong(), reply).start()));
    for (Command command : CommandTable.all()) {
      if (!node.cluster().sabotage().tracksOrderOf(command)) {
        commands.put(
            command.name(),
            (connection, arguments, reply) -> {
              int segment = connection.session().layout().segmentOfKey(arguments.get(1));
              node.router()
                  .submit(connection.session().request(segment, command, arguments), reply);
            });
      }
    }
    return commands;
  }

  /** Takes part in pub/sub from now on. Its heartbeats would slow down all other runs. */
  void startPubSub() {
    if (!publishes) {
      publishes = true;
      broker.start(() ->
          node.cluster().addresses().stream()
              .filter(id -> !id.equals(node.process().id()))
              .toList());
    }
  }

  PortNode node() {
    return node;
  }

  ClientConnection open(ClientSocket socket) {
    boolean _ = port.statistics().connect(CLIENTS_MAX);
    return port.open(socket, loop);
  }

  void closed(ClientConnection connection) {
    port.closed(connection);
  }

  @Override
  public void wake(long waiter) {
    blocked.wake(waiter);
  }

  @Override
  public void receive(ChangeNotice notice) {
    tracker.receive(List.of(notice));
  }

  @Override
  public void receive(NodeId from, PubSubMessage message) {
    if (publishes) {
      broker.receive(from, message);
    }
  }

  @Override
  public void disconnected(NodeId peer) {
    if (publishes) {
      broker.disconnected(peer);
    }
  }
}
