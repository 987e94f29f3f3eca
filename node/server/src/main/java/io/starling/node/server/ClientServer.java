package io.starling.node.server;

import io.starling.node.actions.cluster.HistoryBackup;
import io.starling.node.client.ClientPorts;
import io.starling.node.client.LocalLoop;
import io.starling.node.client.ServedNode;
import io.starling.node.client.acl.AclExtension;
import io.starling.node.client.blocking.BlockedClients;
import io.starling.node.client.connection.ClusterPortRules;
import io.starling.node.client.connection.ConnectionExtension;
import io.starling.node.client.connection.CrossSegment;
import io.starling.node.client.connection.LevelGate;
import io.starling.node.client.export.LastBackup;
import io.starling.node.client.export.LoadHistoryExtension;
import io.starling.node.client.export.RdbExport;
import io.starling.node.client.export.SyncExtension;
import io.starling.node.client.io.IdleThread;
import io.starling.node.client.io.NettyLoop;
import io.starling.node.client.limits.MemoryBudget;
import io.starling.node.client.moving.ClientMover;
import io.starling.node.client.moving.MaintenanceNotices;
import io.starling.node.client.pubsub.Broker;
import io.starling.node.client.pubsub.PubSubService;
import io.starling.node.client.script.ScriptExtension;
import io.starling.node.client.server.Parameter;
import io.starling.node.client.server.ServerFacts;
import io.starling.node.client.tracking.TrackingService;
import io.starling.node.control.Controller;
import io.starling.node.controlloop.NodeParts;
import io.starling.node.disk.DataDisk;
import io.starling.node.heap.HeapSize;
import io.starling.node.loop.NodeLoops;
import io.starling.node.loop.NodeServices;
import io.starling.node.metrics.NodeMetrics;
import io.starling.node.status.ClusterPicture;
import io.starling.node.status.LiveClusterView;
import io.starling.node.status.NodeFacts;
import io.starling.node.status.NodeGauges;
import io.starling.node.status.TransactionGauges;
import io.starling.node.tls.NodeTls;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/** Wires the Redis ports: the extensions of a connection, and the parameters of CONFIG. */
final class ClientServer {
  private final NodeParts parts;
  private final NodeServices services;

  private final PubSubService pubSub;
  private final TrackingService tracking;
  private final MemoryBudget memory;
  private final NodeFacts facts;
  private final ClientSettings settings;
  private final LiveClusterView cluster;
  private final CrossSegment crossSegment;
  private final BlockedClients blocked;
  private final ImportHold importHold;
  private final SentinelService sentinel;
  private final ClientPorts ports;
  private final ClientMover mover;
  private final ClientDepartures departures;
  private final ClientShedding shedding;

  ClientServer(NodeParts parts, DataPlane data, ControlPlane control, SecureRandom random) {
    DataDisk disk = parts.disk();
    NodeLoops loops = parts.loops();
    this.parts = parts;
    this.mover = new ClientMover(random.nextInt(1 << 30));
    this.services = data.services();

    Broker ofSentinel =
        Broker.local(disk.level(), new NettyLoop(parts.eventLoops().iterator().next()));
    this.pubSub =
        new PubSubService(
            data.broker(),
            ofSentinel,
            services.catalog(),
            disk.level(),
            parts.settings().keyspaceEvents());
    new PubSubLink(parts.transport()).start(data.broker(), disk.nodeId(), parts.membership());
    this.tracking = new TrackingService(data.tracker(), disk.level(), random);
    this.memory = new MemoryBudget(HeapSize.ofProcess().usableBytes(), services.memory());
    this.facts =
        new NodeFacts(
            disk.nodeId(),
            parts.settings().network().zone(),
            control.picture(),
            parts.quota(),
            loops,
            services,
            this::info);
    this.settings =
        new ClientSettings(
            parts.settings(),
            parts.metadata(),
            parts.quota(),
            services.access(),
            data.largeLimits());
    services.level().watch(() -> settings.follow(services.level()));
    this.cluster =
        new LiveClusterView(
            disk.nodeId(),
            services.layouts(),
            parts.configurations(),
            parts.membership()::members,
            loops);
    this.crossSegment = new CrossSegment(loops.transactions(), disk.level());
    this.blocked = startBlockedClients(random.nextLong());
    this.importHold = new ImportHold(data.catalog(), data.clock(), parts.quota(), data.clock());
    importHold.start(parts.eventLoops().iterator().next(), blocked::recheckAll);
    Controller controller = control.loop().controller();
    this.sentinel =
        new SentinelService(
            parts, controller, cluster, data.broker(), ofSentinel, services.catalog());
    this.ports =
        new ClientPorts(
            data.commands(),
            servedNode(control),
            parts.eventLoops(),
            settings::connections,
            new SplittableRandom(random.nextLong()));
    this.departures =
        new ClientDepartures(parts, controller.placement(), cluster, ports.directory(), mover);
    this.shedding =
        new ClientShedding(
            parts, controller, sentinel, services.catalog(), ports.directory(), mover);
    ports.offerToScripts(services.queries()::put, parts.settings().network().port());
    pubSub.offerToScripts(services.queries()::put);
  }

  private List<ServerFacts.Section> info() {
    return Stream.of(
            pubSub.info(),
            tracking.info(),
            List.of(
                new ServerFacts.Section("Clients", blocked.info()),
                new ServerFacts.Section("Sentinel", sentinel.commands().info())))
        .flatMap(List::stream)
        .toList();
  }

  private BlockedClients startBlockedClients(long seed) {
    BlockedClients clients =
        new BlockedClients(parts.loops().router(), crossSegment, cluster, seed);
    services.wakeUps().deliverTo(clients::wake);
    services.access().onChange(clients::usersChanged);
    clients.followEpochs(new NettyLoop(parts.eventLoops().next()));
    return clients;
  }

  private ServedNode servedNode(ControlPlane control) {
    return new ServedNode(
        services.level(),
        parts.loops().router(),
        new CallingLoop(parts.loops()),
        crossSegment,
        cluster,
        facts,
        settings.parameters(parameters(control)),
        parts.metrics(),
        memory,
        parts.settings().clusterPort(),
        extensions(control.historyBackup()));
  }

  private record CallingLoop(NodeLoops loops) implements LocalLoop {
    @Override
    public void writeJournal() {
      loops.writeJournal();
    }

    @Override
    public void takeWaiting() {
      loops.takeWaiting();
    }

    @Override
    public void watchQueue(LongPredicate hasQueue) {
      loops.watchQueue(hasQueue);
    }
  }

  /** The extensions, in the order in which they check a command. */
  private List<ConnectionExtension> extensions(HistoryBackup history) {
    List<ConnectionExtension> all = new ArrayList<>();
    all.add(new LevelGate(services.level()));
    all.add(new ClusterPortRules());
    all.add(new AclExtension(services.access()));
    all.add(
        new ScriptExtension(
            services.scripting(),
            crossSegment,
            facts::isOutOfMemory,
            IdleThread.named("starling-scripts")));
    all.add(blocked);
    all.add(
        new SyncExtension(
            new RdbExport(
                services.snapshots(),
                services.layouts(),
                parts.loops().transactions(),
                services.scripting(),
                services.access(),
                history::save),
            lastBackup()));
    all.add(new LoadHistoryExtension(history::restore));
    all.addAll(pubSub.extensions());
    all.add(sentinel.commands());
    all.add(new MaintenanceNotices(cluster, parts.settings().clientMoves().notifies()));
    all.add(tracking);
    all.add(importHold);
    return all;
  }

  private LastBackup lastBackup() {
    return new LastBackup(services.catalog(), parts.clock());
  }

  private List<Parameter> parameters(ControlPlane control) {
    List<Parameter> all = new ArrayList<>(EncodingParameters.of(services.encodings()));

    all.add(pubSub.parameter());
    all.add(tracking.parameter());
    all.add(Parameter.fixed("segment-layout", () -> services.layouts().get().toText()));
    all.addAll(MoveParameters.of(control.loop().throttle()));
    all.add(importHold.parameter(services.level()));
    return all;
  }

  void registerGauges(ClusterPicture picture) {
    NodeMetrics metrics = parts.metrics();
    pubSub.register(metrics);
    tracking.register(metrics);
    NodeGauges.register(metrics, picture, facts);
    metrics.gauge(
        "write.buffer.bytes",
        "Memory of the changes that have not reached the segment files.",
        () -> parts.disk().pendingChanges().memoryBytes());
    metrics.gauge(
        "journal.pending.bytes",
        "Journal since the oldest change that has not reached the segment files.",
        () -> parts.disk().pendingChanges().journalBytes());
    TransactionGauges.register(metrics, parts.loops(), services.memory());
    metrics.gauge(
        "argument.memory.bytes",
        "Heap that the arguments of large requests hold.",
        memory.arguments()::usedBytes);
    metrics.gauge(
        "argument.memory.waiting",
        "Connections that queue for memory for their arguments.",
        memory.arguments()::waitingCount);
    metrics.gauge(
        "backup.age.seconds",
        "Age of the cluster's newest backup; +Inf before the first.",
        lastBackup()::ageSeconds);
    metrics.total(
        "clients.moved",
        "Connections that were told to move to another node.",
        mover::notifiedCount);
    metrics.total(
        "clients.drained",
        "Connections that were closed for maintenance, a risk of failure, load or a partition.",
        mover::closedCount);
    metrics.totals(
        "acl.denials", "Refused logins and commands.", "reason", services.access().log()::totals);
  }

  /** Opens the ports. */
  void listen(NodeTls tls) throws IOException {
    settings.bind(ports, tls.forClients().orElse(null));
  }

  /** Runs in the control thread. */
  void tick() {
    sentinel.tick();
    long now = System.nanoTime();
    departures.tick(now);
    shedding.tick(now);
  }

  SentinelService sentinel() {
    return sentinel;
  }

  ClientDepartures departures() {
    return departures;
  }

  ClientPorts ports() {
    return ports;
  }

  MemoryBudget memory() {
    return memory;
  }
}
