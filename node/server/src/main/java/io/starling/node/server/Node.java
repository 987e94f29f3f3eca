package io.starling.node.server;

import io.netty.channel.EventLoop;
import io.netty.channel.IoEventLoopGroup;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.membership.Member;
import io.starling.gossip.membership.OwnHostName;
import io.starling.gossip.membership.ScaleCubeMembership;
import io.starling.gossip.transport.NettyPeerTransport;
import io.starling.node.acl.AccessControl;
import io.starling.node.acl.Passwords;
import io.starling.node.actions.ResetDefaultUser;
import io.starling.node.admin.AdminAction;
import io.starling.node.admin.AdminPorts;
import io.starling.node.admin.AdminServer;
import io.starling.node.admin.Readiness;
import io.starling.node.client.ClientPorts;
import io.starling.node.client.ServedNode;
import io.starling.node.client.acl.AclExtension;
import io.starling.node.client.blocking.BlockedClients;
import io.starling.node.client.connection.ClusterPortRules;
import io.starling.node.client.connection.ConnectionExtension;
import io.starling.node.client.connection.CrossSegment;
import io.starling.node.client.connection.LevelGate;
import io.starling.node.client.export.LoadHistoryExtension;
import io.starling.node.client.export.RdbExport;
import io.starling.node.client.export.SyncExtension;
import io.starling.node.client.pubsub.Broker;
import io.starling.node.client.pubsub.PubSubService;
import io.starling.node.client.script.ScriptExtension;
import io.starling.node.client.server.Parameter;
import io.starling.node.client.stats.CommandStatistics;
import io.starling.node.cluster.ClusterMetadata;
import io.starling.node.control.placement.KnownConfigurations;
import io.starling.node.controlloop.NodeParts;
import io.starling.node.disk.DataDisk;
import io.starling.node.disk.DataDisk.DiskContext;
import io.starling.node.forwarding.DispatcherSettings;
import io.starling.node.loop.LoopContext;
import io.starling.node.loop.NodeClock;
import io.starling.node.loop.NodeLoop;
import io.starling.node.loop.NodeLoops;
import io.starling.node.loop.NodeServices;
import io.starling.node.loop.Turn;
import io.starling.node.loop.TurningLoops;
import io.starling.node.loop.WakeUps;
import io.starling.node.metrics.NodeMetrics;
import io.starling.node.platform.Threads;
import io.starling.node.quota.MemoryLimit;
import io.starling.node.quota.NodeQuota;
import io.starling.node.replication.protocol.ReplicaEvent;
import io.starling.node.replication.protocol.SegmentRecord;
import io.starling.node.server.catalog.ReplicatedCatalog;
import io.starling.node.settings.NodeSettings;
import io.starling.node.shard.Shard.LoopPlace;
import io.starling.node.snapshot.SnapshotService;
import io.starling.node.status.ClusterPicture;
import io.starling.node.status.LiveClusterView;
import io.starling.node.status.NodeFacts;
import io.starling.node.status.NodeGauges;
import io.starling.node.status.TransactionGauges;
import io.starling.node.tls.NodeTls;
import io.starling.storage.id.NodeId;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node that is running: all parts, wired. */
public final class Node implements RunningNode {
  private static final Logger LOG = LoggerFactory.getLogger(Node.class);
  private static final long TURN_MILLIS_MAX = 5_000;

  private final SecureRandom random = new SecureRandom();
  private final CountDownLatch stopped = new CountDownLatch(1);

  private final TurningLoops turning = new TurningLoops();
  private final NodeClock clock = NodeClock.system();
  private final NodeSettings settings;
  private final IoEventLoopGroup eventLoops;
  private final NodeMetrics metrics;
  private final NodeQuota quota;
  private final DataDisk disk;
  private final NettyPeerTransport transport;
  private final ClusterMetadata facts;
  private final KnownConfigurations configurations;
  private final ReplicatedCatalog catalog;
  private final SnapshotService snapshots;
  private final NodeServices services;
  private final NodeLoops loops;
  private final ScaleCubeMembership membership;
  private final ControlPlane plane;
  private final ClientPorts clients;
  private final AdminServer admin;
  private final NodeTls tls;
  private volatile boolean failed;

  private Node(NodeSettings given, EarlyAdminPort adminPort)
      throws StartRefusedException, IOException, InterruptedException {
    this.tls = adminPort.tls();
    OwnHostName.requireResolvable();
    this.quota =
        new NodeQuota(
            given.process().loops(),
            new MemoryLimit(given.memory().maxmemoryBytes(), given.memory().policy()));
    new RemovalMarker(given.data().directory()).requireAbsent();
    this.disk = openDisk(given);
    this.eventLoops = Threads.loops(given.process());
    this.metrics = new NodeMetrics(eventLoops);
    this.admin = adminPort.require();
    tls.watch();
    admin.starting("looking for the cluster");
    ClusterEntry entry =
        ClusterEntry.enter(
            given, disk, eventLoops, WireSettings.peers(given, tls), admin::starting);
    admin.starting("opening segments");
    this.transport = entry.transport();
    this.facts = entry.facts();
    this.settings = given.inClusterOf(facts.replicas(), facts.levels());
    this.configurations = new KnownConfigurations(facts.layout().segmentCount(), System::nanoTime);
    this.catalog =
        new ReplicatedCatalog(settings.data().directory(), disk, transport, configurations);
    Broker broker =
        new Broker(transport, entry.incarnation(), disk.level(), eventLoops.iterator().next());
    Passwords configured =
        Passwords.ofSetting(settings.security().password(), settings.security().legacyPassword());
    AccessControl access =
        AccessControl.following(catalog, configured, InstantSource.system(), random::nextLong);
    CommandStatistics commands = new CommandStatistics();
    this.snapshots =
        new SnapshotService(
            disk.nodeId(),
            transport,
            settings.data().directory(),
            WireSettings.disk(settings).reserveBytes());
    this.services =
        new NodeServices(
            disk.level(),
            catalog,
            access,
            facts.layout(),
            ScriptEngines.scripting(catalog, settings.process().loops(), random.nextLong()),
            new WakeUps(disk.nodeId(), transport),
            snapshots.snapshots(),
            broker,
            commands::ofScripts,
            new ConcurrentHashMap<>());
    this.loops = makeLoops();
    turning.are(loops);
    Member self =
        WireSettings.member(settings, disk.nodeId(), entry.incarnation(), transport.address());
    this.membership =
        new ScaleCubeMembership(
            transport,
            facts.id(),
            self,
            WireSettings.seeds(given.network()),
            entry.knownPeers().addresses());
    this.plane =
        new ControlPlane(
            new NodeParts(
                settings,
                facts,
                disk,
                quota,
                metrics,
                eventLoops,
                transport,
                configurations,
                loops,
                membership),
            entry.removed(),
            self,
            random,
            this::giveUp);
    ClusterPicture picture = plane.picture();
    PubSubService pubSub =
        new PubSubService(broker, services.catalog(), disk.level(), settings.keyspaceEvents());
    pubSub.register(metrics);
    broker.start(disk.nodeId(), membership);
    NodeFacts served =
        new NodeFacts(disk.nodeId(), picture, quota, loops, services.scripting(), pubSub::info);
    NodeGauges.register(metrics, picture, served);
    TransactionGauges.register(metrics, loops);
    plane.registerGauges();
    metrics.gauges(
        "tls.certificate.expiry.seconds",
        "Expiry of the loaded certificate, in Unix time.",
        "port",
        tls::expirySeconds);
    metrics.totals(
        "acl.denials", "Refused logins and commands.", "reason", services.access().log()::totals);
    ClientSettings clientSettings = new ClientSettings(settings, facts, quota, services.access());
    LiveClusterView cluster =
        new LiveClusterView(disk.nodeId(), facts, configurations, membership::members, loops);
    CrossSegment across = new CrossSegment(loops.transactions(), disk.level());
    List<ConnectionExtension> extensions = new ArrayList<>();
    extensions.add(new LevelGate(disk.level()));
    extensions.add(new ClusterPortRules());
    extensions.add(new AclExtension(services.access()));
    extensions.add(
        new ScriptExtension(services.scripting(), facts.layout(), across, served::isOutOfMemory));
    BlockedClients blocked = blockedClients(cluster, across);
    extensions.add(blocked);
    extensions.add(
        new SyncExtension(
            new RdbExport(
                services.snapshots(),
                loops.transactions(),
                services.scripting(),
                access,
                plane.historyBackup()::save)));
    extensions.add(new LoadHistoryExtension(plane.historyBackup()::restore));
    extensions.addAll(pubSub.extensions());
    ImportHold hold = new ImportHold(catalog, clock, quota, InstantSource.system());
    hold.start(eventLoops.iterator().next(), blocked::recheckAll);
    extensions.add(hold);
    List<Parameter> parameters = new ArrayList<>(EncodingParameters.of(services.encodings()));
    parameters.add(pubSub.parameter());
    parameters.addAll(MoveParameters.of(plane.loop().throttle()));
    parameters.add(hold.parameter(disk.level()));
    this.clients =
        new ClientPorts(
            commands,
            new ServedNode(
                disk.level(),
                loops.router(),
                across,
                cluster,
                served,
                clientSettings.parameters(parameters),
                metrics,
                settings.clusterPort(),
                extensions),
            eventLoops,
            clientSettings::connections,
            new SplittableRandom(random.nextLong()));
    Readiness readiness =
        () ->
            catalog.isAvailable()
                ? picture.obstacles()
                : List.of("waiting for the catalog of ACL users");
    Map<String, AdminAction> actions = new TreeMap<>(plane.actions());
    actions.put("acl-reset-default", new ResetDefaultUser(services.access()));
    admin.serve(new AdminPorts(readiness, picture, metrics.registry(), actions));
    begin(entry, clientSettings);
  }

  /**
   * Starts a node; returns when its ports are open.
   *
   * @throws StartRefusedException if an operator must change something first
   */
  public static Node start(NodeSettings settings) throws StartRefusedException {
    try (EarlyAdminPort adminPort = EarlyAdminPort.open(settings)) {
      Node node = new Node(settings, adminPort);
      adminPort.keepOpen();
      return node;
    } catch (IOException | RuntimeException e) {
      throw StartFailures.refusal(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StartRefusedException("interrupted while starting");
    }
  }

  private DataDisk openDisk(NodeSettings given) {
    return DataDisk.open(
        WireSettings.disk(given),
        new NodeId(random.nextLong(), random.nextLong()),
        new DiskContext(turning::foundDamaged, turning::await, this::diskFailed, quota));
  }

  private BlockedClients blockedClients(LiveClusterView cluster, CrossSegment across) {
    BlockedClients blocked = new BlockedClients(loops.router(), across, cluster, random.nextLong());
    services.wakeUps().deliverTo(blocked::wake);
    services.access().onChange(blocked::usersChanged);
    blocked.followEpochs(eventLoops.next());
    return blocked;
  }

  private NodeLoops makeLoops() {
    LoopContext context =
        new LoopContext(
            clock,
            transport,
            disk,
            quota,
            WireSettings.replicas(settings, facts.lease()),
            DispatcherSettings.DEFAULT,
            metrics,
            services,
            new Listener());
    List<NodeLoop> made = new ArrayList<>();
    int count = settings.process().loops();
    for (int loop = 0; loop < count; loop++) {
      EventLoop eventLoop = eventLoops.next();
      LoopPlace place = new LoopPlace(disk.nodeId(), loop, count, true);
      made.add(new NodeLoop(eventLoop, context, place, new SplittableRandom(random.nextLong())));
    }
    return new NodeLoops(made);
  }

  /** Takes note of what the loops tell. */
  private final class Listener implements LoopContext.TransitionListener {
    @Override
    public void happened(ReplicaEvent event) {
      plane.loop().happened(event);
    }

    @Override
    public void failed(Throwable failure) {
      if (failure instanceof InternalError) {
        // So the JVM calls it when memory that is mapped to a file cannot be had.
        disk.distrust();
      }
      giveUp("event loop failure", failure);
    }
  }

  private void begin(ClusterEntry entry, ClientSettings clientSettings)
      throws IOException, InterruptedException {
    disk.thread().start();
    plane.loop().open();
    for (SegmentRecord record : disk.segmentRecords().values()) {
      Configuration known = record.chain().known();
      plane.loop().adopted(known);
      NodeLoop loop = loops.of(known.segment());
      TurningLoops.inTurn(loop, () -> loop.add(record, disk.hasStore(known.segment())));
    }
    loops.all().forEach(loop -> TurningLoops.inTurn(loop, loop::start));
    loops.listenTo(transport);
    plane.listen();
    catalog.start(membership);
    snapshots.start(
        () -> membership.members().stream().map(Member::nodeId).toList(), eventLoops, metrics);
    transport.start();
    membership
        .start()
        .whenComplete(
            (done, failure) -> {
              if (failure != null) {
                LOG.error("could not start cluster membership", failure);
              }
              entry.founding().welcome();
            });
    plane.start(entry.knownPeers(), this::stopAsRemoved);
    catalog.awaitAvailable();
    clientSettings.bind(clients, tls.forClients().orElse(null));
    plane.weight().open();
    LOG.info(
        "Node {} of cluster {} is listening on port {} and cluster port {}",
        disk.nodeId(),
        facts.id(),
        settings.network().port(),
        settings.network().clusterPort());
  }

  private void stopAsRemoved() {
    new RemovalMarker(settings.data().directory()).write();
    failed = true;
    try {
      stop(Duration.ZERO);
    } finally {
      stopped.countDown();
    }
  }

  private void diskFailed(RuntimeException failure) {
    giveUp("disk failure", failure);
  }

  /** Stops at once: the others go on without this node, and it is repaired at its next start. */
  private void giveUp(String reason, Throwable failure) {
    LOG.error("Stopping this node: {}", reason, failure);
    failed = true;
    stopped.countDown();
    Runtime.getRuntime().halt(1);
  }

  @Override
  public void stop(Duration limit) {
    long deadline = System.nanoTime() + limit.toNanos();
    plane.handOver(deadline - limit.toNanos() / 3);
    snapshots.stop();
    clients.drainWithin(Duration.ofNanos(deadline - System.nanoTime()));
    plane.stop();
    admin.close();
    tls.close();
    clients.close();
    loops.all().forEach(loop -> Turn.in(loop::run, loop::stop).awaitAtMost(TURN_MILLIS_MAX));
    catalog.close();
    membership.close();
    transport.close();
    disk.close();
    eventLoops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2_000);
    stopped.countDown();
  }

  @Override
  public boolean awaitStopped() throws InterruptedException {
    stopped.await();
    return !failed;
  }
}
