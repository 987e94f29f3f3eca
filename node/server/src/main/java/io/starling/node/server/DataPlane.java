package io.starling.node.server;

import io.netty.channel.EventLoop;
import io.netty.channel.IoEventLoopGroup;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.transport.EventLoops;
import io.starling.gossip.transport.NettyPeerTransport;
import io.starling.node.acl.AccessControl;
import io.starling.node.acl.Passwords;
import io.starling.node.client.io.NettyLoop;
import io.starling.node.client.io.TaskLoop;
import io.starling.node.client.pubsub.Broker;
import io.starling.node.client.stats.CommandStatistics;
import io.starling.node.client.tracking.Tracker;
import io.starling.node.command.LargeLimits;
import io.starling.node.control.placement.KnownConfigurations;
import io.starling.node.disk.DataDisk;
import io.starling.node.forwarding.DispatcherSettings;
import io.starling.node.lease.ReadLeaseRule;
import io.starling.node.loop.LoopContext;
import io.starling.node.loop.NodeClock;
import io.starling.node.loop.NodeLoop;
import io.starling.node.loop.NodeLoops;
import io.starling.node.loop.NodeServices;
import io.starling.node.loop.Turn;
import io.starling.node.loop.TurningLoops;
import io.starling.node.loop.WakeUps;
import io.starling.node.metrics.NodeMetrics;
import io.starling.node.replication.protocol.SegmentRecord;
import io.starling.node.server.catalog.ReplicatedCatalog;
import io.starling.node.settings.NodeSettings;
import io.starling.node.shard.Shard;
import io.starling.node.shard.Shard.LoopPlace;
import io.starling.node.snapshot.SnapshotService;
import io.starling.node.transaction.RequestMemory;
import io.starling.storage.id.KnownLayout;
import io.starling.storage.id.SegmentLayout;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** Wires the event loops that serve segments, and the services that their commands share. */
final class DataPlane {
  private static final long STOP_MILLIS_MAX = 5_000;

  private final NodeClock clock;
  private final CommandStatistics commands;
  private final DataDisk disk;
  private final NettyPeerTransport transport;
  private final KnownConfigurations configurations;
  private final ReplicatedCatalog catalog;
  private final Broker broker;
  private final Tracker tracker;
  private final SnapshotService snapshots;
  private final AtomicReference<LargeLimits> largeLimits;
  private final NodeServices services;
  private final NodeLoops loops;

  DataPlane(
      NodeSettings settings,
      NodeStorage storage,
      ClusterEntry entry,
      IoEventLoopGroup eventLoops,
      NodeMetrics metrics,
      LoopListener listener,
      SecureRandom random)
      throws IOException {
    this.disk = storage.disk();
    this.transport = entry.transport();
    SegmentLayout layout = entry.facts().layout();
    Path directory = settings.data().directory();
    this.clock = NodeClock.system(new DistrustFile(directory).read());
    this.commands = new CommandStatistics(clock, System::nanoTime);
    this.configurations = new KnownConfigurations(layout.segmentCount(), System::nanoTime);
    this.catalog = new ReplicatedCatalog(directory, disk, transport, configurations, clock);
    TaskLoop brokerLoop = new NettyLoop(eventLoops.iterator().next());
    this.broker =
        new Broker(
            new PubSubLink(transport).senderIn(brokerLoop),
            entry.incarnation(),
            disk.level(),
            brokerLoop);
    RequestMemory memory = new RequestMemory(settings.largeRequests().memoryBytes());
    this.snapshots =
        new SnapshotService(
            disk.nodeId(),
            transport,
            directory,
            WireSettings.disk(settings).reserveBytes(),
            memory);
    this.largeLimits = new AtomicReference<>(settings.largeRequests().limits());
    KnownLayout layouts = new KnownLayout(layout);
    this.tracker =
        new Tracker(
            disk.nodeId(),
            layouts,
            () -> loops().router(),
            new NettyLoop(eventLoops.iterator().next()));
    this.services = newServices(settings, layouts, random, memory);
    LoopContext context =
        new LoopContext(
            clock,
            transport,
            disk,
            storage.quota(),
            WireSettings.replicas(settings, entry.facts().lease()),
            DispatcherSettings.DEFAULT,
            metrics,
            services,
            listener);
    this.loops = newLoops(context, eventLoops, settings.process().loops(), random);
    ReadLeaseRule rule = settings.readLeases() ? ReadLeaseRule.DEFAULT : ReadLeaseRule.NEVER;
    List<Shard> shards = loops.all().stream().map(NodeLoop::shard).toList();
    shards.forEach(shard -> shard.backupReads().setRule(rule));
    metrics.total(
        "reads.leased",
        "Reads that backups on this node answered under a lease.",
        () -> shards.stream().mapToLong(shard -> shard.keyspace().leaseReads().count()).sum());
    storage.loops().are(loops);
  }

  private NodeServices newServices(
      NodeSettings settings, KnownLayout layouts, SecureRandom random, RequestMemory memory) {
    Passwords configured =
        Passwords.ofSetting(settings.security().password(), settings.security().legacyPassword());
    return new NodeServices(
        disk.level(),
        catalog,
        AccessControl.following(catalog, configured, clock, random::nextLong),
        layouts,
        ScriptEngines.scripting(
            catalog, disk.level(), settings.process().loops(), random.nextLong()),
        new WakeUps(disk.nodeId(), transport),
        tracker,
        new ConcurrentHashMap<>(),
        snapshots.snapshots(),
        broker,
        commands::ofScripts,
        new ConcurrentHashMap<>(),
        largeLimits::get,
        memory,
        settings.data().directory(),
        settings.data().compression());
  }

  private NodeLoops newLoops(
      LoopContext context, IoEventLoopGroup eventLoops, int count, SecureRandom random) {
    List<NodeLoop> all = new ArrayList<>();
    List<EventLoop> threads = EventLoops.listOf(eventLoops);
    for (int loop = 0; loop < count; loop++) {
      LoopPlace place = new LoopPlace(disk.nodeId(), loop, count, /* mayHaveGranted= */ true);
      all.add(
          new NodeLoop(threads.get(loop), context, place, new SplittableRandom(random.nextLong())));
    }
    return new NodeLoops(all);
  }

  /**
   * Gives each loop its stored segments, and starts the loops.
   *
   * @param known is told the stored configuration of each segment
   */
  void startLoops(Consumer<Configuration> known) {
    disk.finishCounting();
    for (SegmentRecord record : disk.segmentRecords().values()) {
      Configuration stored = record.chain().known();
      known.accept(stored);
      NodeLoop loop = loops.of(stored.segment());
      TurningLoops.inTurn(loop, () -> loop.add(record, disk.hasStore(stored.segment())));
    }
    loops.all().forEach(loop -> TurningLoops.inTurn(loop, loop::start));
    loops.listenTo(transport);
    tracker.listenTo(transport);
  }

  /** Stops the loops, and then the catalog that they use. */
  void stop() {
    loops.all().forEach(loop -> Turn.in(loop::run, loop::stop).awaitAtMost(STOP_MILLIS_MAX));
    catalog.close();
  }

  NodeClock clock() {
    return clock;
  }

  CommandStatistics commands() {
    return commands;
  }

  KnownConfigurations configurations() {
    return configurations;
  }

  ReplicatedCatalog catalog() {
    return catalog;
  }

  Tracker tracker() {
    return tracker;
  }

  Broker broker() {
    return broker;
  }

  SnapshotService snapshots() {
    return snapshots;
  }

  NodeServices services() {
    return services;
  }

  AtomicReference<LargeLimits> largeLimits() {
    return largeLimits;
  }

  NodeLoops loops() {
    return loops;
  }
}
