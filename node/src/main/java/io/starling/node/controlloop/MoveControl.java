package io.starling.node.controlloop;

import io.starling.forecast.shed.BalanceOn;
import io.starling.forecast.shed.Placement;
import io.starling.forecast.shed.View;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.membership.Member;
import io.starling.gossip.status.NodeStatus;
import io.starling.node.control.balance.Balancer;
import io.starling.node.control.balance.BalancerInput;
import io.starling.node.control.balance.Peer;
import io.starling.node.control.migration.AdmissionState;
import io.starling.node.control.migration.MigrationMessage.Moved;
import io.starling.node.control.migration.MigrationMessage.ShedWanted;
import io.starling.node.control.migration.MigrationMessage.TakeBack;
import io.starling.node.control.migration.MigrationRequest;
import io.starling.node.control.migration.MoveEvent;
import io.starling.node.control.migration.MoveKind;
import io.starling.node.control.placement.KnownConfigurations;
import io.starling.node.control.progress.MigrationTracker;
import io.starling.node.control.progress.MoveSurvey;
import io.starling.node.load.NodeLoad;
import io.starling.node.loop.NodeLoops;
import io.starling.node.quota.MemoryLimit;
import io.starling.node.replication.protocol.MoveProgress;
import io.starling.node.shard.SegmentSnapshot;
import io.starling.storage.id.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Where this node's segments go: what the placement rule finds missing, what the balancer sheds,
 * and the moves that come of it.
 *
 * <p>Thread rule: the control thread, but for {@link #adopted}.
 */
public final class MoveControl implements ClusterMoves.Follower {
  /** Runs to one decision: about a second, unless a node is new. */
  private static final int RUNS_TO_DECIDE = 4;

  private final NodeId self;
  private final NodeLoops loops;
  private final KnownConfigurations configurations;
  private final ClusterMoves moves;
  private final Balancer balancer;
  private final Outside outside;
  private final MigrationTracker book = new MigrationTracker();
  private final MigrationThrottle brake;
  private int runs;
  private int nodesHeard;

  /** What it must know of the rest of the node. */
  interface Outside {
    public List<Member> members();

    List<NodeStatus> statuses();

    NodeLoad load();

    /** Whether a node is about to stop. */
    boolean isLeaving(NodeId node);

    /** What this node can take in. */
    AdmissionState standing();

    /** How much the entries of this node may take; those of the others are limited likewise. */
    public MemoryLimit limit();

    /** Something has become of a move that this node has begun. */
    void happened(MoveEvent event);
  }

  public MoveControl(
      NodeId self,
      Balancer balancer,
      ClusterMoves moves,
      NodeLoops loops,
      KnownConfigurations configurations,
      Outside outside,
      MigrationThrottle brake) {
    this.self = self;
    this.balancer = balancer;
    this.moves = moves;
    this.loops = loops;
    this.configurations = configurations;
    this.outside = outside;
    this.brake = brake;
  }

  /** Works towards where segments should be. */
  public void run(SortedMap<Integer, Placement<NodeId>> desired) {
    long now = System.nanoTime();
    brake.run(moves.priority());
    SortedMap<Integer, MigrationRequest> structural = structural(desired);
    int heardBefore = nodesHeard;
    nodesHeard = outside.statuses().size();
    if (runs++ % RUNS_TO_DECIDE == 0 || nodesHeard > heardBefore) {
      balancer.decide(context(), structural, now, System.currentTimeMillis());
    }
    List<NodeId> stayers =
        outside.members().stream().map(Member::nodeId).filter(this::stays).toList();
    SortedMap<Integer, MigrationRequest> wanted = balancer.wanted(structural);
    moves.run(wanted, stayers::contains, progress(), outside.standing(), now);
    book.look(
        MoveSurvey.of(self, wanted, snapshots(), moves.views(), moves.probations()),
        balancer.isPaused(),
        now);
  }

  /** How far the segments are that are on their way elsewhere. */
  private SortedMap<Integer, MoveProgress> progress() {
    TreeMap<Integer, MoveProgress> progress = new TreeMap<>();
    for (SegmentSnapshot segment : snapshots()) {
      MoveProgress move = segment.move();
      if (move != null) {
        progress.put(segment.configuration().segment(), move);
      }
    }
    return progress;
  }

  private List<SegmentSnapshot> snapshots() {
    return loops.all().stream().flatMap(loop -> loop.snapshot().stream()).toList();
  }

  private boolean stays(NodeId node) {
    return !outside.isLeaving(node);
  }

  /**
   * A member that is there and leaves is replaced in its own time; one that is missing, at once.
   */
  private SortedMap<Integer, MigrationRequest> structural(
      SortedMap<Integer, Placement<NodeId>> desired) {
    List<NodeId> leavers =
        outside.members().stream().map(Member::nodeId).filter(outside::isLeaving).toList();
    TreeMap<Integer, MigrationRequest> wanted = new TreeMap<>();
    for (SegmentSnapshot segment : snapshots()) {
      int index = segment.configuration().segment();
      Placement<NodeId> placement = desired.get(index);
      if (placement != null) {
        boolean drains = !Collections.disjoint(segment.configuration().members(), leavers);
        MoveKind kind = drains ? MoveKind.DRAIN : MoveKind.FILL;
        wanted.put(index, new MigrationRequest(placement, kind, segment.bytes()));
      }
    }
    return wanted;
  }

  /** How far the moves are. */
  public MigrationTracker book() {
    return book;
  }

  /** What this node decides and remembers. */
  public Balancer balancer() {
    return balancer;
  }

  /** What this node would decide from now; empty if too little is known. */
  public Optional<View<NodeId>> view() {
    return balancer.view(context(), System.nanoTime(), System.currentTimeMillis());
  }

  /** The nodes that are there. */
  public List<Member> members() {
    return outside.members();
  }

  /** Segments of which a node is a member and no other member is there. */
  public List<Integer> onlyCopiesOf(NodeId node, List<NodeId> present) {
    return configurations.members().entrySet().stream()
        .filter(each -> each.getValue().contains(node))
        .filter(each -> each.getValue().stream().noneMatch(present::contains))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** How much the entries of this node may take. */
  public MemoryLimit limit() {
    return outside.limit();
  }

  /** Copies of this node that do not fit into the memory of others. */
  public int copiesWithoutRoom(List<NodeId> others) {
    return new PeerFreeCapacity(others, outside.statuses())
        .lacksFor(snapshots().stream().filter(SegmentSnapshot::member).toList());
  }

  /** The nodes that are there and stay, but for this one. */
  public List<NodeId> otherStayers() {
    return outside.members().stream()
        .map(Member::nodeId)
        .filter(node -> !node.equals(self) && stays(node))
        .toList();
  }

  /** The latest known of a segment; null if there is none. */
  public @Nullable Configuration known(int segment) {
    boolean exists = segment >= 0 && segment < configurations.segmentCount();
    return exists ? configurations.of(segment) : null;
  }

  /** An operator wants a segment of which this node is the primary elsewhere. */
  public void order(Configuration from, Placement<NodeId> to) {
    long bytes =
        snapshots().stream()
            .filter(snapshot -> snapshot.configuration().segment() == from.segment())
            .mapToLong(SegmentSnapshot::bytes)
            .findFirst()
            .orElse(0);
    balancer.order(from, to, bytes, System.nanoTime(), System.currentTimeMillis());
  }

  private BalancerInput context() {
    TreeMap<Integer, Configuration> known = new TreeMap<>();
    for (int segment = 0; segment < configurations.segmentCount(); segment++) {
      Configuration configuration = configurations.of(segment);
      if (configuration != null) {
        known.put(segment, configuration);
      }
    }
    TreeMap<Integer, List<NodeId>> equal = new TreeMap<>();
    snapshots().forEach(it -> equal.put(it.configuration().segment(), it.equalMembers()));
    return new BalancerInput(
        self,
        outside.members().stream()
            .map(member -> new Peer(member.nodeId(), member.zone(), stays(member.nodeId())))
            .toList(),
        outside.statuses(),
        outside.load(),
        known,
        equal,
        !outside.limit().evicts() || balancer.balanceOn() == BalanceOn.MEMORY,
        moves.arriving());
  }

  @Override
  public void adopted(Configuration former, Configuration now) {
    balancer.adopted(former, now, System.nanoTime(), System.currentTimeMillis());
  }

  @Override
  public void takeBack(TakeBack back) {
    balancer.takeBack(back, context(), System.nanoTime(), System.currentTimeMillis());
  }

  @Override
  public void moved(Moved news) {
    balancer.moved(news, System.currentTimeMillis());
  }

  @Override
  public void happened(MoveEvent event) {
    book.happened(event);
    outside.happened(event);
    balancer.happened(event, System.nanoTime(), System.currentTimeMillis());
  }

  @Override
  public void shedWanted(NodeId from, ShedWanted wish) {
    balancer.asked(from, wish, context(), System.nanoTime(), System.currentTimeMillis());
  }
}
