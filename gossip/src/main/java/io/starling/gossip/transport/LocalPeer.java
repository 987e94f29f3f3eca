package io.starling.gossip.transport;

import io.starling.gossip.lineage.Lineage;
import io.starling.gossip.lineage.LineageGate;
import io.starling.storage.id.ClusterId;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.NodeId;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** This node's side of every handshake. Safe in any thread. */
final class LocalPeer {
  private final PeerIdentity identity;
  private final SharedSecret secret;
  private final SecureRandom random;
  private final AtomicReference<@Nullable ClusterId> cluster;
  private final RemovedNodes removed = new RemovedNodes();
  private final AtomicInteger peersLevel = new AtomicInteger(FeatureLevel.STRINGS);
  private volatile PeerLevels levels = PeerLevels.INITIAL;
  private volatile ConnectionTerms terms = ConnectionTerms.OLD;
  private volatile PeerAddress address;
  private volatile @Nullable ProbeHandler probeHandler;
  private volatile LineageGate gate = LineageGate.OPEN;
  private volatile Predicate<Greeting> duplicates = peer -> false;
  private volatile TwinEvidence twins = new TwinEvidence(() -> 0, node -> Duration.ZERO);

  /**
   * @param address where this node says it is reached
   */
  LocalPeer(PeerIdentity identity, PeerAddress address, SharedSecret secret, SecureRandom random) {
    this.identity = identity;
    this.address = address;
    this.secret = secret;
    this.random = random;
    this.cluster = new AtomicReference<>(identity.clusterId());
  }

  /** Corrects the port, once the machine has chosen it. To be called before the first handshake. */
  void boundTo(int port) {
    address = new PeerAddress(address.host(), port);
  }

  /** To be called before the first handshake. */
  void propose(PeerMac mac, int loops) {
    terms = new ConnectionTerms(mac, loops, null);
  }

  NodeId nodeId() {
    return identity.nodeId();
  }

  int requiredLevel() {
    return levels.required();
  }

  PeerAddress address() {
    return address;
  }

  @Nullable ClusterId clusterId() {
    return cluster.get();
  }

  RemovedNodes removed() {
    return removed;
  }

  @Nullable ProbeHandler probeHandler() {
    return probeHandler;
  }

  void onProbe(ProbeHandler handler) {
    probeHandler = handler;
  }

  void founded(ClusterId id) {
    if (!cluster.compareAndSet(null, id)) {
      throw new IllegalStateException(
          "cannot create cluster " + id + ": already in cluster " + cluster.get());
    }
  }

  /** A Hello for one connection. */
  Greeting greet() {
    return greet(null);
  }

  /** A Hello that may carry a probe. */
  Greeting greet(byte @Nullable [] probe) {
    return greet(Provenance.ofDialer(gate.own()), terms, probe);
  }

  Greeting greetForLane(ConnectionTerms.LaneName lane) {
    return greet(Provenance.ofDialer(gate.own()), terms.forLane(lane), null);
  }

  private Greeting greet(Provenance provenance, ConnectionTerms proposed, byte @Nullable [] probe) {
    byte[] nonce = new byte[SessionKeys.NONCE_BYTES];
    random.nextBytes(nonce);
    PeerIdentity now = new PeerIdentity(identity.nodeId(), identity.incarnation(), cluster.get());
    return Greeting.of(now, address, nonce, levels, provenance, proposed, probe);
  }

  /**
   * The acceptor's Hello.
   *
   * @param twinSilence of another connected process with the dialer's id; null if there is none
   */
  Greeting answer(Greeting dialer, @Nullable Duration twinSilence) {
    NodeId node = dialer.nodeId();
    Duration silence = twinSilence == null ? null : twins.sinceKnownToRun(node, twinSilence);
    if (isTwin(dialer) && gate.hasJoined()) {
      silence = Duration.ZERO;
    }
    boolean declines = silence != null || declines(dialer);
    return greet(
        new Provenance(
            gate.own(), gate.witnessed(node), gate.isUnconfirmed(node), silence, declines),
        terms,
        null);
  }

  /**
   * @param isDuplicate whether another process of a peer's node is connected
   */
  void checkLineages(LineageGate lineages, TwinEvidence evidence, Predicate<Greeting> isDuplicate) {
    duplicates = isDuplicate;
    gate = lineages;
    twins = evidence;
  }

  LineageGate gate() {
    return gate;
  }

  /** Whether this node wants no connection with a peer, by their data directories. */
  boolean declines(Greeting peer) {
    return !gate.isOpen() || isTwin(peer) || duplicates.test(peer) || !isCurrent(peer);
  }

  private boolean isTwin(Greeting peer) {
    return peer.nodeId().equals(identity.nodeId());
  }

  private boolean isCurrent(Greeting peer) {
    return peer.provenance().lineageOrNone().relativeTo(gate.witnessed(peer.nodeId())).isCurrent();
  }

  boolean admit(Greeting proved) {
    return gate.admit(proved.nodeId(), proved.provenance().lineageOrNone());
  }

  long uptimeNanos() {
    return twins.uptimeNanos();
  }

  /**
   * Takes what an acceptor that has proved itself knows about this node.
   *
   * @param ranNanos for how long this process had run before the acceptor spoke
   */
  void hear(Greeting acceptor, long ranNanos) {
    Provenance said = acceptor.provenance();
    LineageGate.Twin twin =
        isTwin(acceptor) && said.twinSilence() != null
            ? LineageGate.Twin.RUNNING
            : twins.judge(acceptor.nodeId(), said.twinSilence(), ranNanos);
    gate.testified(
        new LineageGate.Testimony(
            acceptor.nodeId(), said.lineageOrNone(), said.witnessed(), said.unconfirmed(), twin));
  }

  /** Why a handshake ended without a connection, although both nodes have proved themselves. */
  JoinRefused declined(Greeting peer, Greeting acceptor) {
    if (isTwin(peer) || acceptor.provenance().twinSilence() != null) {
      return duplicate(peer.equals(acceptor) ? identity.nodeId() : peer.nodeId(), peer.address());
    }
    Lineage theirs = peer.provenance().lineageOrNone();
    boolean theirsDiverged =
        theirs.relativeTo(gate.witnessed(peer.nodeId())) == Lineage.Order.DIVERGED;
    boolean ownDiverged =
        gate.own().relativeTo(peer.provenance().witnessed()) == Lineage.Order.DIVERGED;
    // After a restore, the side that knows the other only from its disk gives way.
    if ((theirsDiverged && (ownDiverged || !gate.mayGiveWayTo(peer.nodeId())))
        || (ownDiverged && !peer.provenance().unconfirmed())) {
      return new JoinRefused(
          JoinRefused.Reason.OTHER_HISTORY,
          "the histories of this node and of node "
              + peer.nodeId()
              + " have diverged. If all disks were restored, stop all nodes and run `starling fork`"
              + " on each; otherwise stop the node that runs on a copy. Keep both data"
              + " directories: either can hold the newest data");
    }
    if (theirsDiverged && !peer.equals(acceptor)) {
      return new JoinRefused(
          JoinRefused.Reason.OTHER_HISTORY,
          "node "
              + peer.nodeId()
              + " runs on an older snapshot than this data directory knows of it. After a restore"
              + " of all disks, this node follows it as soon as it reaches it as a seed or at its"
              + " former address");
    }
    return new JoinRefused(
        JoinRefused.Reason.NOT_YET, "a node is still checking its data directory with its peers");
  }

  private static JoinRefused duplicate(NodeId node, PeerAddress reporter) {
    return new JoinRefused(
        JoinRefused.Reason.DUPLICATE_NODE,
        "two processes use the id of node "
            + node
            + ", as seen at "
            + reporter
            + ": a data directory must not be copied");
  }

  SessionKeys keys(Greeting dialer, Greeting acceptor) {
    return SessionKeys.derive(secret, dialer, acceptor);
  }

  /** Refuses a node that is this one, or claims to be. */
  void refuseSelf(Greeting other) throws JoinRefused {
    refuseSameProcess(other);
    if (isTwin(other)) {
      throw duplicate(other.nodeId(), other.address());
    }
  }

  /** Twins go on to prove themselves, so that the copy can believe its original. */
  void refuseSameProcess(Greeting other) throws JoinRefused {
    if (isTwin(other) && other.incarnation() == identity.incarnation()) {
      throw new JoinRefused(JoinRefused.Reason.SAME_NODE, "the address belongs to this node");
    }
  }

  /** Refuses a node of another cluster, if both know theirs, or of an incompatible level. */
  void refuseStranger(Greeting other) throws JoinRefused {
    ClusterId ours = cluster.get();
    ClusterId theirs = other.clusterId();
    if (ours != null && theirs != null && !ours.equals(theirs)) {
      throw otherCluster(ours, theirs);
    }
    levels.refuseIncompatible(other.levels());
  }

  void requireLevel(int level) {
    levels = new PeerLevels(FeatureLevel.LATEST, level);
  }

  /** Notes a peer's level once it has proved itself. Ours may have risen since its Hello. */
  void admitLevels(Greeting proved) throws JoinRefused {
    levels.refuseIncompatible(proved.levels());
    if (proved.clusterId() != null) {
      peersLevel.accumulateAndGet(proved.levels().required(), Math::max);
    }
  }

  int peersLevel() {
    return peersLevel.get();
  }

  /** Takes over the cluster id of a node that proved itself, if this one has none yet. */
  void adoptCluster(Greeting proved) throws JoinRefused {
    ClusterId theirs = proved.clusterId();
    if (theirs == null) {
      throw notJoined();
    }
    ClusterId ours = cluster.compareAndExchange(null, theirs);
    if (ours != null && !ours.equals(theirs)) {
      throw otherCluster(ours, theirs);
    }
  }

  /** Refuses everybody while this node does not know its cluster, unless it answers probes. */
  void refuseUnlessJoined() throws JoinRefused {
    if (cluster.get() == null && probeHandler == null) {
      throw notJoined();
    }
  }

  static JoinRefused notJoined() {
    return new JoinRefused(
        JoinRefused.Reason.NOT_JOINED, "the contacted node has not joined a cluster yet");
  }

  private static JoinRefused otherCluster(ClusterId ours, ClusterId theirs) {
    return new JoinRefused(
        JoinRefused.Reason.OTHER_CLUSTER,
        "one node belongs to cluster " + ours + ", the other to cluster " + theirs);
  }
}
