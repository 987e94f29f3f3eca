package io.starling.node.server;

import io.netty.buffer.ByteBuf;
import io.netty.channel.IoEventLoopGroup;
import io.starling.gossip.membership.Member;
import io.starling.gossip.membership.OwnHostName;
import io.starling.gossip.status.Ailment;
import io.starling.gossip.transport.MessageKind;
import io.starling.node.actions.ResetDefaultUser;
import io.starling.node.admin.AdminAction;
import io.starling.node.admin.AdminPorts;
import io.starling.node.admin.AdminServer;
import io.starling.node.admin.Readiness;
import io.starling.node.client.limits.MemoryBudget;
import io.starling.node.controlloop.NodeParts;
import io.starling.node.disk.DataDisk;
import io.starling.node.heap.HeapSize;
import io.starling.node.metrics.NodeMetrics;
import io.starling.node.platform.ScratchWork;
import io.starling.node.platform.Threads;
import io.starling.node.replication.protocol.ReplicaEvent;
import io.starling.node.settings.NodeSettings;
import io.starling.node.status.ClusterPicture;
import io.starling.node.tls.NodeTls;
import io.starling.storage.id.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running node. It creates the parts, and starts and stops them in the right order. */
public final class Node implements RunningNode {
  private static final Logger LOG = LoggerFactory.getLogger(Node.class);

  private final SecureRandom random = new SecureRandom();
  private final NodeExit exit;
  private final NodeTls tls;
  private final NodeSecrets secrets;
  private final AdminServer admin;
  private final ClusterEntry entry;
  private final DataPlane data;
  private final NodeParts parts;
  private final ControlPlane control;
  private final ClientServer clients;
  private final Rehearsal rehearsal;
  private final PingService pings;
  private final LineageService lineage;

  /** Blocks until the data directory is recovered and the node belongs to a cluster. */
  private Node(NodeSettings given, EarlyAdminPort adminPort, NodeExit exit)
      throws StartRefusedException, IOException, InterruptedException {
    this.exit = exit;
    this.tls = adminPort.tls();
    this.secrets = adminPort.secrets();
    OwnHostName.requireResolvable();
    HeapSize.ofProcess().warning().ifPresent(LOG::warn);
    NodeStorage storage = NodeStorage.open(given, random, exit);
    DataDisk disk = storage.disk();
    IoEventLoopGroup eventLoops = Threads.loops(given.process());
    NodeMetrics metrics = new NodeMetrics(eventLoops);
    this.admin = adminPort.require();
    tls.watch();
    secrets.watch();

    admin.starting("looking for the cluster");
    this.entry =
        ClusterEntry.enter(
            given,
            disk,
            eventLoops,
            WireSettings.peers(given, tls, secrets.forPeers()),
            admin::starting);

    admin.starting("opening segments");
    NodeSettings settings = given.inClusterOf(entry.facts().replicas(), entry.facts().levels());
    LoopListener listener = new LoopListener(this::happened, this::loadChanged, disk, exit);
    this.data = new DataPlane(settings, storage, entry, eventLoops, metrics, listener, random);
    secrets.serve(data.services().access());
    Member self =
        WireSettings.member(
            settings, disk.nodeId(), entry.incarnation(), entry.transport().address());
    this.parts =
        new NodeParts(
            settings,
            entry.facts(),
            disk,
            storage.quota(),
            metrics,
            eventLoops,
            entry.transport(),
            data.configurations(),
            data.loops(),
            entry.newMembership(self, given.network()),
            new ScratchWork(),
            data.clock(),
            PingService.newPings(disk.nodeId(), data.clock(), entry.transport()));
    this.pings = new PingService(parts);
    this.lineage = new LineageService(parts, data.catalog(), entry, random.nextLong());
    this.control =
        new ControlPlane(
            parts, data.commands().expenses(), entry.removed(), self, random, exit::halt);
    this.clients = new ClientServer(parts, data, control, random);
    this.rehearsal = new Rehearsal(settings, parts.scratch(), new RehearsalHost(parts, control));
  }

  /**
   * Starts a node; returns when its ports are open.
   *
   * @throws StartRefusedException if an operator must change something first
   */
  public static Node start(NodeSettings settings) throws StartRefusedException {
    return start(settings, NodeExit.ofProcess());
  }

  static Node start(NodeSettings settings, NodeExit exit) throws StartRefusedException {
    try (EarlyAdminPort adminPort = EarlyAdminPort.open(settings)) {
      Node node = new Node(settings, adminPort, exit);
      node.serveAdminApi();
      node.startParts();
      node.openClientPorts();
      adminPort.keepOpen();
      return node;
    } catch (IOException | RuntimeException e) {
      throw StartFailures.refusal(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StartRefusedException("interrupted while starting");
    }
  }

  /** The loops are created before the control plane, but get their replicas only after it. */
  private void happened(ReplicaEvent event) {
    control.loop().happened(event);
  }

  private void loadChanged() {
    control.loop().loadChanged();
  }

  private void serveAdminApi() {
    ClusterPicture picture = control.picture();
    NodeMetrics metrics = parts.metrics();
    picture.reportRestores(lineage::recentRestore);
    clients.registerGauges(picture);
    control.registerGauges();
    pings.registerGauges();
    metrics.gauges(
        "tls.certificate.expiry.seconds",
        "Expiry of the loaded certificate, in Unix time.",
        "port",
        tls::expirySeconds);
    Map<String, AdminAction> actions = new TreeMap<>(control.actions());
    actions.put("acl-reset-default", new ResetDefaultUser(data.services().access()));
    Readiness readiness =
        new NodeReadiness(data.catalog()::isAvailable, picture, clients.sentinel()::hasHadMaster);
    admin.serve(new AdminPorts(readiness, picture, metrics.registry(), actions));
  }

  /** The parts register their message handlers before gossip makes this node known. */
  private void startParts() throws StartRefusedException, InterruptedException {
    parts.disk().thread().start();
    control.loop().open();
    data.startLoops(control.loop()::adopted);
    control.listen();
    data.catalog().start(parts.membership());
    data.snapshots().start(parts::liveNodes, parts.eventLoops(), parts.metrics());
    pings.start();
    lineage.listen();
    parts.transport().start();
    lineage.inquire();
    if (lineage.isClone()) {
      Path directory = parts.settings().data().directory();
      ExclusionMarker.CLONED.write(directory);
      closeData(System.nanoTime());
      throw ExclusionMarker.CLONED.refusal(directory);
    }
    entry.startMembership(parts.membership());
    control.start(
        entry.knownPeers(), () -> stopAsExcluded(ExclusionMarker.REMOVED), this::afterTick);
  }

  private void afterTick() {
    clients.tick();
    lineage.tick(control.loop().controller().health().ailment() == Ailment.DISK);
    if (lineage.isClone()) {
      stopAsExcluded(ExclusionMarker.CLONED);
    }
  }

  private void openClientPorts() throws IOException, InterruptedException {
    data.catalog().awaitAvailable();
    clients.listen(tls);
    control.weight().open();
    LOG.info(
        "Node {} of cluster {} is listening on port {} and cluster port {}",
        parts.disk().nodeId(),
        parts.metadata().id(),
        parts.settings().network().port(),
        parts.settings().network().clusterPort());
  }

  private void stopAsExcluded(ExclusionMarker marker) {
    marker.write(parts.settings().data().directory());
    exit.stopAsFailed(() -> stop(Duration.ZERO));
  }

  /** Asks the other nodes not to take a garbage collection for a failure. Any thread. */
  void warnOfPause() {
    for (NodeId peer : parts.liveNodes()) {
      if (!peer.equals(parts.disk().nodeId())) {
        boolean _ = parts.transport().send(peer, MessageKind.PAUSE_WARNING, (ByteBuf out) -> {});
      }
    }
  }

  Rehearsal rehearsal() {
    return rehearsal;
  }

  NodeParts parts() {
    return parts;
  }

  Map<String, AdminAction> actions() {
    return control.actions();
  }

  MemoryBudget memory() {
    return clients.memory();
  }

  @Override
  public void stop(Duration limit) {
    long deadline = System.nanoTime() + limit.toNanos();
    rehearsal.cancel();
    clients.sentinel().announceStop();
    control.handOver(limit);
    clients.departures().beforeStop(deadline);
    data.snapshots().stop();
    clients.ports().drainWithin(Duration.ofNanos(deadline - System.nanoTime()));
    lineage.publishNow();
    control.stop();
    admin.close();
    tls.close();
    secrets.close();
    clients.ports().close();
    closeData(deadline);
    rehearsal.awaitEnd(Duration.ofSeconds(1));
    exit.stopped();
  }

  private void closeData(long deadlineNanos) {
    data.stop();
    pings.stop();
    parts.membership().close();
    parts.transport().close();
    parts.disk().close(deadlineNanos);
    parts.eventLoops().shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2_000);
  }

  @Override
  public boolean awaitStopped() throws InterruptedException {
    return exit.await();
  }
}
