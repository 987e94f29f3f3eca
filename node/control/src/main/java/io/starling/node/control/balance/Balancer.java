package io.starling.node.control.balance;

import io.starling.forecast.shed.Placement;
import io.starling.forecast.shed.Policy;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.status.LoadOutlook;
import io.starling.gossip.status.NodeStatus;
import io.starling.node.control.balance.Reason.Kind;
import io.starling.node.control.learned.LearnedValues;
import io.starling.node.control.migration.MigrationMessage;
import io.starling.node.control.migration.MigrationMessage.Moved;
import io.starling.node.control.migration.MigrationMessage.ShedWanted;
import io.starling.node.control.migration.MigrationMessage.TakeBack;
import io.starling.node.control.migration.MigrationRequest;
import io.starling.node.control.migration.MoveEvent;
import io.starling.node.control.migration.MoveEvent.Arrived;
import io.starling.node.control.migration.MoveEvent.Refused;
import io.starling.node.control.migration.MoveKind;
import io.starling.node.control.outlook.OutlookTracker;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides which segments this node moves, and follows each decision to its end. {@link MovePlanner}
 * ranks the moves. Those that placement requires, such as repairs, override all of them.
 *
 * <p>A decision is pending until its segment has a new epoch, or until it times out. A timeout
 * counts as a refusal by the target.
 */
public final class Balancer {
  private final NodeId self;
  private final Output output;
  private final BalancerState state;
  private final DecisionLog log;
  private final SegmentMemory memory;
  private final PendingDecisions pending;
  private final MovePlanner planner;
  private final BackupRequests requests;
  private final RollbackRequests rollbacks = new RollbackRequests();
  private final MoveEvaluator evaluator = new MoveEvaluator();
  private final RollbackPolicy rollbackPolicy = new RollbackPolicy();
  private final DecisionCounts counts = new DecisionCounts();
  private DecisionRecord latest = DecisionRecord.NONE;
  private Topology topology = Topology.EMPTY;
  private boolean paused;
  private boolean tooFewNodes;

  /** Where the effects go. */
  @FunctionalInterface
  public interface Output {
    void send(NodeId to, MigrationMessage message);
  }

  /**
   * @param horizons of the forecasts that moves are decided for, nearest first
   */
  public Balancer(
      NodeId self, SpreadSettings spread, Policy policy, List<Duration> horizons, Output output) {
    this.self = self;
    this.output = output;
    this.state = new BalancerState(self, policy, horizons, evaluator.lessons());
    this.log = state.log;
    this.memory = state.memory;
    this.pending = state.pending;
    this.planner = new MovePlanner(state, spread);
    this.requests = new BackupRequests(state, output);
  }

  /** The estimate of this node's load, which the caller updates with every measurement. */
  public OutlookTracker outlook() {
    return state.outlook;
  }

  /** That estimate, and why an overload is not relieved, for gossip. */
  public LoadOutlook report() {
    return state.outlook.report().withStall(planner.stall.reason());
  }

  /** Why an overload is not relieved, or empty. It takes a new reason at most once a minute. */
  public String stallWarning() {
    return planner.stall.logged();
  }

  /** Registers what survives a restart. */
  public void register(LearnedValues learned) {
    state.history.register(learned);
    state.rule.register(learned);
    planner.capacity.register(learned);
  }

  /** The rate of recent large copies; 0 if there were none. */
  public double measuredBytesPerSecond() {
    return state.rule.measuredBytesPerSecond();
  }

  /** The latest decisions. */
  public DecisionLog log() {
    return log;
  }

  /** Keeps {@link #statusAge} current in a second without a decision. */
  public void heard(List<NodeStatus> statuses, long nowNanos) {
    state.ages.observe(statuses, nowNanos);
  }

  /** The time since a new status of a node was seen, to within a second. Thread-safe. */
  public Optional<Duration> statusAge(NodeId node, long nowNanos) {
    return state.ages.age(node, nowNanos);
  }

  /** What the evaluation of past moves has shown. */
  public Lessons lessons() {
    return state.lessons;
  }

  public Policy policy() {
    return state.policy;
  }

  /** Stops or resumes automatic moves. Pausing cancels those in progress. */
  public void pause(boolean pause, long nowMillis) {
    if (pause != paused) {
      paused = pause;
      if (pause) {
        pending.keepOrders();
      }
      log.decided(-1, pause ? "moves are paused" : "moves are resumed", Reason.OPERATOR, nowMillis);
    }
  }

  public boolean isPaused() {
    return paused;
  }

  /**
   * Decides once. Call it about once a second.
   *
   * @param structural the required placements; a segment that is not there yet is left alone
   */
  public void decide(
      BalancerInput around,
      SortedMap<Integer, MigrationRequest> structural,
      long nowNanos,
      long nowMillis) {
    state.observe(around.statuses(), nowNanos, nowMillis);
    if (around.report(self).filter(report -> report.leave().isLeaving()).isPresent()) {
      state.outlook.setHasShed(false);
    }
    planner.stall.observe(state.needsRelief(around.load(self)), nowNanos);
    followMoves(around, nowNanos, nowMillis);
    planner.spreading.observeHealth(around);
    tooFewNodes = planner.spreading.hasTooFewNodes(around);
    ProjectedCluster cluster = project(around, structural, nowNanos, nowMillis).orElse(null);
    Hold suspension = suspension();
    if (suspension == null && cluster != null) {
      MovePlan plan = planner.decide(cluster);
      plan.ranked().forEach(started -> requests.started(started.decision(), nowNanos));
      latest = plan.record();
    } else {
      Obstacle missing =
          around.own().segments().isEmpty() ? Obstacle.NO_SEGMENTS : Obstacle.NO_REPORTS;
      latest =
          DecisionRecord.suspended(suspension == null ? missing.hold() : suspension, nowMillis);
    }
    counts.add(latest);
    planner.stall.explain(latest, () -> !hasPeerWithRoom(around), nowNanos, nowMillis);
  }

  private boolean hasPeerWithRoom(BalancerInput around) {
    return around.peers().stream()
        .filter(peer -> peer.stays() && !peer.id().equals(self))
        .map(peer -> around.load(peer.id()))
        .anyMatch(load -> !state.isOverloaded(load) && !load.isSaturated());
  }

  /** What the rule for load made of the last call of {@link #decide}. */
  public DecisionRecord latestDecision() {
    return latest;
  }

  public DecisionCounts counts() {
    return counts;
  }

  private void followMoves(BalancerInput around, long nowNanos, long nowMillis) {
    rollbackPolicy
        .of(evaluator.observe(around.statuses(), nowNanos), nowNanos)
        .forEach(verdict -> judge(verdict, around, nowNanos, nowMillis));
    rollbacks.tick(around, nowNanos, output);
    for (PendingDecision decision : pending.tick(around, nowNanos)) {
      int segment = decision.move().segment();
      planner.failed(decision, nowMillis);
      log.note(segment, "timed out: " + decision.text(), nowMillis);
    }
    requests
        .tick(around, nowNanos, nowMillis)
        .forEach(ignored -> planner.failed(ignored, nowMillis));
  }

  private Optional<ProjectedCluster> project(
      BalancerInput around,
      SortedMap<Integer, MigrationRequest> structural,
      long nowNanos,
      long nowMillis) {
    topology = topology.next(around, state.needsRelief(around.load(self)));
    return ReportedCluster.of(around, topology, nowNanos, nowMillis)
        .map(reported -> new ProjectedCluster(reported, state, structural));
  }

  /** What would be decided now; empty until every node has reported. Starts nothing. */
  public Optional<Preview> preview(
      BalancerInput around,
      SortedMap<Integer, MigrationRequest> structural,
      long nowNanos,
      long nowMillis) {
    return project(around, structural, nowNanos, nowMillis)
        .map(cluster -> new Preview(state, planner, cluster, suspension()));
  }

  /** Why no automatic move starts at all; null if they may. */
  private @Nullable Hold suspension() {
    return Hold.first(Obstacle.PAUSED.when(paused), Obstacle.TOO_FEW_NODES.when(tooFewNodes));
  }

  /** Rolls back a move that made service worse, and avoids its target for a while. */
  private void judge(
      MoveEvaluator.Verdict verdict, BalancerInput around, long nowNanos, long nowMillis) {
    state.history.set(state.history.past().learned(verdict.latencyRise()));
    if (!verdict.hurt()) {
      log.note(verdict.now().segment(), "move passed evaluation: " + verdict.why(), nowMillis);
      return;
    }
    Configuration now = verdict.now();
    memory.hurt(now.segment(), verdict.decision().target(), nowMillis);
    log.decided(
        now.segment(),
        "move degraded service, requesting rollback",
        new Reason(Kind.ROLLBACK, "Service got worse after the move: " + verdict.why() + "."),
        nowMillis);
    if (now.primary().equals(self)) {
      takeBack(new TakeBack(now.segment(), now.epoch()), around, nowNanos, nowMillis);
    } else {
      rollbacks.ask(now, nowNanos);
    }
  }

  /** Returns a segment to its placement of the previous epoch. A repeated request is ignored. */
  public void takeBack(TakeBack back, BalancerInput around, long nowNanos, long nowMillis) {
    int segment = back.segment();
    Configuration known = around.configurations().get(segment);
    if (known == null || pending.isOrdered(segment) || pending.isUndone(segment)) {
      return;
    }
    rollbacks
        .find(back, known, around)
        .ifPresent(to -> {
          memory.release(segment);
          PendingDecision undone = pending.add(known, to, MoveKind.UNDO, around, nowNanos);
          log.decided(
              segment,
              "rollback: " + undone.text(),
              new Reason(
                  Kind.ROLLBACK,
                  "The node that made the last move measured worse service after it."),
              nowMillis);
        });
  }

  /** Learns the transfer rate from a copy that has arrived, and gives up one that was refused. */
  public void happened(MoveEvent event, long nowNanos, long nowMillis) {
    if (event instanceof Arrived arrived) {
      planner.capacity.arrived(arrived);
      state.rule.arrived(arrived.move().wanted(), Duration.ofNanos(arrived.tookNanos()));
    } else if (event instanceof Refused refused) {
      int segment = refused.move().segment();
      PendingDecision decision = pending.giveUp(segment, refused.by(), nowNanos);
      if (decision != null) {
        planner.failed(decision, nowMillis);
        log.note(segment, "move to " + refused.by() + " abandoned: " + refused.why(), nowMillis);
      }
    }
  }

  /** Handles a backup's request to move its copy. */
  public void asked(
      NodeId from, ShedWanted request, BalancerInput around, long nowNanos, long nowMillis) {
    if (!paused) {
      requests
          .receive(from, request, around, nowNanos, nowMillis)
          .filter(decision -> around.load(from).isSaturated())
          .ifPresent(planner.reliefs::startedForBackup);
    }
  }

  /**
   * The node that is getting a segment's primary role without an operator's order. Such a handover
   * may be too far along to stop, and an order would then be lost with the role.
   */
  public Optional<NodeId> automaticSuccessor(int segment) {
    return pending.automaticSuccessor(segment);
  }

  /**
   * Moves a segment on an operator's order, in place of any pending decision. If the move makes
   * service worse it is rolled back, unless it repeats an order that was.
   */
  public void order(
      Configuration known, Placement<NodeId> to, long bytes, long nowNanos, long nowMillis) {
    PendingDecision decision =
        PendingDecision.of(self, known, to, MoveKind.MANUAL, bytes, nowNanos);
    pending.put(decision);
    log.decided(
        known.segment(), "operator request: " + decision.text(), Reason.OPERATOR, nowMillis);
  }

  /**
   * Handles a segment's next configuration. If that completes a decision, the cooldown starts on
   * all members, including later ones. An order survives a renewed epoch, but not a failover.
   */
  public void adopted(Configuration former, Configuration now, long nowNanos, long nowMillis) {
    rollbacks.adopted(former, now);
    evaluator.adopted(now);
    planner.load.adopted(former, now);
    if (now.primary().equals(self) && !former.primary().equals(self)) {
      memory.led(now.segment(), nowMillis);
    }
    // A relief is announced below, with its new count.
    if (former.primary().equals(self)
        && memory.isFrozenUnderOverload(now.segment(), nowMillis)
        && !planner.reliefs.movesCopyInto(now)) {
      tellMembers(now, former.members(), nowMillis);
    }
    // Fills are not announced, since an announced cooldown also holds under overload.
    if (planner.spreading.isFilling(nowNanos)) {
      memory.placed(now.segment(), nowMillis);
    }
    PendingDecision decision = pending.remove(now.segment());
    if (decision != null && decision.from().epoch() >= now.epoch()) {
      // The decision was already made for this configuration, whose event came late.
      pending.put(decision);
      return;
    }
    if (decision == null || !decision.from().equals(former)) {
      return;
    }
    if (decision.isManual() && now.equals(former.withMembers(former.primary(), former.members()))) {
      pending.put(decision.inEpochOf(now));
      return;
    }
    if (now.primary().equals(decision.target())
        || (now.hasMember(decision.target()) && !former.hasMember(decision.target()))) {
      completed(decision, now, nowNanos, nowMillis);
    }
  }

  private void completed(
      PendingDecision decision, Configuration now, long nowNanos, long nowMillis) {
    state.unreported.add(decision, state.loadOf(decision.move()), nowNanos);
    if (state.isOwn(decision.move()) && !decision.is(MoveKind.SPREAD)) {
      planner.stall.moved(nowNanos);
    }
    boolean freedSpace = planner.capacity.completed(decision, nowNanos);
    boolean relief = planner.reliefs.completed(decision, nowNanos);
    boolean firstOrder =
        decision.isManual() && !memory.refusedBy(now.segment()).contains(decision.target());
    if (decision.is(MoveKind.SPREAD) || decision.is(MoveKind.UNDO)) {
      memory.placed(now.segment(), nowMillis);
    } else {
      memory.moved(
          now.segment(), relief ? memory.reliefs(now.segment(), nowMillis) + 1 : 0, nowMillis);
      tellMembers(now, List.of(), nowMillis);
    }
    if (!now.hasMember(self)) {
      // If the copy returns, the primary announces any cooldown that still holds.
      memory.release(now.segment());
    }
    // A node that is being filled has no baseline to compare with.
    // Undoing a relief would bring the overload back. Its target can pass the segment on instead.
    if (!freedSpace && !relief && (firstOrder || decision.is(MoveKind.BALANCE))) {
      evaluator.begin(decision, self, now, nowNanos);
    }
  }

  /** Starts the cooldown on the members that have not heard of the move. */
  private void tellMembers(Configuration now, List<NodeId> informed, long nowMillis) {
    Moved news = new Moved(now.segment(), now.epoch(), memory.reliefs(now.segment(), nowMillis));
    now.othersThan(self).stream()
        .filter(member -> !informed.contains(member))
        .forEach(member -> output.send(member, news));
  }

  /** Another node has brought a segment here on purpose. */
  public void moved(Moved news, long nowMillis) {
    memory.moved(news.segment(), news.reliefs(), nowMillis);
  }

  /** Whether no move is pending or being evaluated, and no node is being filled. */
  public boolean isSettled(long nowNanos) {
    return !hasPendingMoves() && evaluator.count() == 0 && !planner.spreading.isFilling(nowNanos);
  }

  /** Whether a segment is moving because requests wait for this node. */
  public boolean isUrgent(int segment) {
    return planner.reliefs.isUrgent(segment);
  }

  /** Whether any move that was decided has not ended yet. */
  public boolean hasPendingMoves() {
    return !pending.all().isEmpty();
  }

  /** What is wanted of this node's segments, decisions included. */
  public SortedMap<Integer, MigrationRequest> wanted(
      SortedMap<Integer, MigrationRequest> structural) {
    return pending.over(structural);
  }
}
