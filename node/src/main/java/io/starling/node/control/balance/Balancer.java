package io.starling.node.control.balance;

import io.starling.forecast.shed.BalanceOn;
import io.starling.forecast.shed.Decision;
import io.starling.forecast.shed.Explanation;
import io.starling.forecast.shed.Move;
import io.starling.forecast.shed.Move.MoveCopy;
import io.starling.forecast.shed.Past;
import io.starling.forecast.shed.Placement;
import io.starling.forecast.shed.Policy;
import io.starling.forecast.shed.ResourceVector;
import io.starling.forecast.shed.SegmentView;
import io.starling.forecast.shed.View;
import io.starling.forecast.whatif.Timing;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.control.migration.MigrationMessage;
import io.starling.node.control.migration.MigrationMessage.Moved;
import io.starling.node.control.migration.MigrationMessage.ShedWanted;
import io.starling.node.control.migration.MigrationMessage.TakeBack;
import io.starling.node.control.migration.MigrationRequest;
import io.starling.node.control.migration.MoveEvent;
import io.starling.node.control.migration.MoveEvent.Arrived;
import io.starling.node.control.migration.MoveEvent.Refused;
import io.starling.node.control.migration.MoveKind;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides what this node sheds, and sees its decisions through. What is structural comes first: of
 * a segment that lacks a member nothing else is wanted.
 *
 * <p>Then come nodes that have next to nothing: they are filled by count, all at once, and while
 * that goes on nobody weighs loads that tell of copying. After that load decides, step by step.
 * Copies that share a zone without need are parted one by one, all the time.
 *
 * <p>A decision is a wish until the segment is in another epoch, whatever that one says, or until
 * it has taken too long; then its target counts as one that refused it.
 */
public final class Balancer {
  private static final Duration SILENCE = Duration.ofSeconds(6);

  private final NodeId self;
  private final Policy policy;
  private final Spreading spreading;
  private final PacedRule rule;
  private final Output output;
  private final DecisionLog log = new DecisionLog();
  private final StatusAges ages = new StatusAges();
  private final CalmLoads calm = new CalmLoads();
  private final SegmentMemory memory;
  private final PendingDecisions pending = new PendingDecisions();
  private final RollbackRequests rollbacks = new RollbackRequests();
  private final MoveEvaluator evaluator = new MoveEvaluator();
  private final RollbackPolicy blame = new RollbackPolicy();
  private final UnreportedMoves unreported = new UnreportedMoves();
  private Past past = Past.NONE;
  private long windowEndsMillis = Long.MIN_VALUE;
  private boolean paused;
  private boolean tooFewNodes;
  private @Nullable Long spreadAtNanos;

  /** The segment whose copies are being parted; -1 if none. */
  private int parted = -1;

  /** Where the effects go. */
  @FunctionalInterface
  public interface Output {
    void send(NodeId to, MigrationMessage message);
  }

  /**
   * @param foreseen how far ahead the moments are that nodes tell of and moves are decided for
   */
  public Balancer(
      NodeId self, SpreadSettings spread, Policy policy, List<Duration> foreseen, Output output) {
    this.self = self;
    this.policy = policy;
    this.spreading = new Spreading(spread);
    this.rule = new PacedRule(policy, foreseen);
    this.output = output;
    this.memory = new SegmentMemory(policy.freeze().toMillis());
  }

  /** The last decisions. */
  public DecisionLog log() {
    return log;
  }

  /** What became of its moves. */
  public Lessons lessons() {
    return evaluator.lessons();
  }

  /**
   * From now on this node sheds nothing of its own accord, or does so again. What it has begun ends
   * where it is.
   */
  public void pause(boolean pause, long nowMillis) {
    if (pause != paused) {
      paused = pause;
      if (pause) {
        pending.keepOrders();
      }
      note(-1, pause ? "moves are paused" : "moves are resumed", nowMillis);
    }
  }

  /** Whether it sheds nothing of its own accord. */
  public boolean isPaused() {
    return paused;
  }

  /**
   * Decides once; about once a second.
   *
   * @param structural where segments should be, load aside: what is not there yet is left alone
   */
  public void decide(
      BalancerInput around,
      SortedMap<Integer, MigrationRequest> structural,
      long nowNanos,
      long nowMillis) {
    ages.observe(around.statuses(), nowNanos);
    calm.observe(around.statuses(), nowNanos);
    blame
        .of(evaluator.observe(around.statuses(), nowNanos), nowNanos)
        .forEach(verdict -> judge(verdict, around, nowNanos, nowMillis));
    rollbacks.tick(around, nowNanos, output);
    tick(around, nowNanos, nowMillis);
    askAgain();
    tooFewNodes = spreading.hasTooFewNodes(around);
    ClusterLoadView loadView = loadView(around, nowNanos);
    if (paused || tooFewNodes || !loadView.isComplete()) {
      return;
    }
    spread(around, loadView, structural, nowNanos, nowMillis);
    partInZones(around, loadView, structural, nowNanos, nowMillis);
    if (fills(nowNanos)) {
      return;
    }
    View<NodeId> view = loadView.view(nowMillis, past, memory);
    Decision<NodeId> decision = plan(view);
    long since = decision.over() ? Math.min(past.overSinceMillis(), nowMillis) : Past.NOT_OVER;
    past = new Past(since, past.windowSegments(), past.windowBytes(), past.latencyRise());
    if (decision.early() && !decision.moves().isEmpty()) {
      note(-1, "sheds before a load comes that is foreseen", nowMillis);
    }
    for (Explanation<NodeId> taken : decision.explanations()) {
      pending
          .free(taken.move().segment(), around, structural)
          .ifPresent(known -> begin(taken, view, known, nowNanos, nowMillis));
    }
  }

  /** Fills nodes that have next to nothing. */
  private void spread(
      BalancerInput around,
      ClusterLoadView loadView,
      SortedMap<Integer, MigrationRequest> structural,
      long nowNanos,
      long nowMillis) {
    SortedMap<Integer, Placement<NodeId>> steps =
        spreading.steps(around, loadView::strength, memory::refusedBy, nowNanos);
    if (!steps.isEmpty()) {
      spreadAtNanos = nowNanos;
    }
    TreeMap<NodeId, Integer> begun = new TreeMap<>();
    steps.forEach(
        (segment, to) ->
            pending
                .free(segment, around, structural)
                .filter(known -> known.primary().equals(self))
                .map(known -> wish(known, to, MoveKind.SPREAD, around, nowNanos))
                .ifPresent(wish -> begun.merge(wish.target(), 1, Integer::sum)));
    begun.forEach(
        (node, count) -> note(-1, "fills " + node + " with " + count + " segments", nowMillis));
  }

  /** Whether that goes on, or has ended just now. */
  private boolean fills(long nowNanos) {
    Long last = spreadAtNanos;
    return spreading.waits() || (last != null && nowNanos - last < UnreportedMoves.FELT.toNanos());
  }

  /** Why nothing is shed now, whatever {@link #plan} says; empty if that is what is done. */
  public String standstill(long nowNanos) {
    if (paused) {
      return "moves are paused";
    }
    if (tooFewNodes) {
      return "there are fewer nodes than copies wanted: nothing moves before there are enough";
    }
    return fills(nowNanos) ? "a node is filled first: loads are weighed after that" : "";
  }

  /**
   * One segment at a time, for nothing is missing. But it would not survive its zone: so it waits
   * for no freeze, is not declined as load would be, and is not taken back.
   */
  private void partInZones(
      BalancerInput around,
      ClusterLoadView loadView,
      SortedMap<Integer, MigrationRequest> structural,
      long nowNanos,
      long nowMillis) {
    if (pending.concern(parted)) {
      return;
    }
    parted = -1;
    spreading
        .apart(
            around,
            loadView::strength,
            segment -> pending.free(segment, around, structural).isPresent(),
            memory::refusedBy)
        .ifPresent(
            step -> {
              PendingDecision wish =
                  wish(step.from(), step.to(), MoveKind.SPREAD, around, nowNanos);
              parted = step.from().segment();
              note(parted, "has copies that share a zone: " + wish.text(), nowMillis);
            });
  }

  private PendingDecision wish(
      Configuration known,
      Placement<NodeId> to,
      MoveKind kind,
      BalancerInput around,
      long nowNanos) {
    PendingDecision wish =
        PendingDecision.of(self, known, to, kind, around.bytes(known.segment()), nowNanos);
    pending.put(wish);
    return wish;
  }

  /** A move that hurt goes back, and neither it nor its like is tried again soon. */
  private void judge(
      MoveEvaluator.Verdict verdict, BalancerInput around, long nowNanos, long nowMillis) {
    past = past.learned(verdict.latencyRise());
    evaluator.lessons().latencyRise(past.latencyRise());
    if (!verdict.hurt()) {
      note(verdict.now().segment(), "has done well: " + verdict.why(), nowMillis);
      return;
    }
    Configuration now = verdict.now();
    memory.hurt(now.segment(), verdict.decision().target(), nowMillis);
    note(now.segment(), "goes back, it hurts: " + verdict.why(), nowMillis);
    if (now.primary().equals(self)) {
      takeBack(new TakeBack(now.segment(), now.epoch()), around, nowNanos, nowMillis);
    } else {
      rollbacks.ask(now, nowNanos);
    }
  }

  /**
   * Goes back to where a segment was before this epoch, where its copy is kept for a while. Passed
   * over if it is on its way there, for this is said again and again.
   */
  public void takeBack(TakeBack back, BalancerInput around, long nowNanos, long nowMillis) {
    int segment = back.segment();
    Configuration known = around.configurations().get(segment);
    if (known == null || pending.isOrdered(segment) || pending.isUndone(segment)) {
      return;
    }
    rollbacks
        .find(back, known, around)
        .ifPresent(
            to -> {
              PendingDecision undone = wish(known, to, MoveKind.UNDO, around, nowNanos);
              note(segment, "is taken back: " + undone.text(), nowMillis);
            });
  }

  private ClusterLoadView loadView(BalancerInput around, long nowNanos) {
    return new ClusterLoadView(
        around,
        pending.all(),
        unreported.corrections(nowNanos),
        calm,
        nowNanos,
        node -> !node.equals(self) && ages.isOlder(node, nowNanos, SILENCE.toNanos()));
  }

  /** All that a decision would be made from now; empty if not enough is known. */
  public Optional<View<NodeId>> view(BalancerInput around, long nowNanos, long nowMillis) {
    ClusterLoadView loadView = loadView(around, nowNanos);
    return loadView.isComplete()
        ? Optional.of(loadView.view(nowMillis, past, memory))
        : Optional.empty();
  }

  /** What there is to say of one of this node's segments. */
  public List<Explanation<NodeId>> explain(View<NodeId> view, int segment) {
    return rule.explain(view, segment);
  }

  /** What would be shed, as far as it helps in all the time that is foreseen; nothing is begun. */
  public Decision<NodeId> plan(View<NodeId> view) {
    return rule.plan(view);
  }

  /** When each move of a plan would go, by segment. */
  public SortedMap<Integer, Timing> timings(View<NodeId> view, Decision<NodeId> plan) {
    return rule.timings(view, plan);
  }

  /**
   * A move of copies of this node has come further. If one has arrived, later ones are reckoned to
   * be as fast; if a node is no good for a segment, it is wanted there no more.
   */
  public void happened(MoveEvent event, long nowNanos, long nowMillis) {
    if (event instanceof Arrived arrived) {
      rule.arrived(arrived.move().wanted(), Duration.ofNanos(arrived.tookNanos()));
    } else if (event instanceof Refused refused) {
      int segment = refused.move().segment();
      if (pending.giveUp(segment, refused.by(), nowNanos)) {
        memory.refused(segment, refused.by(), nowMillis);
        note(segment, "gave up, " + refused.by() + " is no good: " + refused.why(), nowMillis);
      }
    }
  }

  /** What is made even. */
  public BalanceOn balanceOn() {
    return policy.balanceOn();
  }

  private void begin(
      Explanation<NodeId> taken,
      View<NodeId> view,
      Configuration known,
      long nowNanos,
      long nowMillis) {
    Move<NodeId> move = taken.move();
    SegmentView<NodeId> segment =
        view.segments().stream()
            .filter(each -> each.segment() == move.segment())
            .findFirst()
            .orElseThrow();
    PendingDecision wish =
        new PendingDecision(
            move,
            known,
            PendingDecision.wanted(self, move, known, (long) segment.bytes()),
            move.to(),
            correction(move, segment),
            PendingDecision.limit(move, nowNanos));
    pending.put(wish);
    past =
        new Past(
            past.overSinceMillis(),
            past.windowSegments() + 1,
            past.windowBytes() + (move instanceof MoveCopy ? segment.bytes() : 0),
            past.latencyRise());
    log.add(new DecisionLog.Entry(nowMillis, move.segment(), wish.text(), Terms.of(taken)));
    if (wish.wanted() == null) {
      ask(wish);
    }
  }

  /** A primary that has heard of it already, or may not do it now, passes it over. */
  private void askAgain() {
    pending.all().stream().filter(wish -> wish.wanted() == null).forEach(this::ask);
  }

  private void ask(PendingDecision wish) {
    Configuration known = wish.from();
    output.send(known.primary(), new ShedWanted(known.segment(), known.epoch(), wish.target()));
  }

  /** A backup that becomes primary bears the difference; a newcomer bears all. */
  private Correction correction(Move<NodeId> move, SegmentView<NodeId> segment) {
    ResourceVector passed = move.load(segment);
    return new Correction(move.to(), passed, passed).withCores(evaluator.lessons().coresRatio());
  }

  /**
   * A backup wants to be rid of its copy: done if nothing else is wanted of the segment, and it has
   * not been moved lately, which the backup may not have heard of.
   */
  public void asked(
      NodeId from, ShedWanted wish, BalancerInput around, long nowNanos, long nowMillis) {
    Configuration known = around.configurations().get(wish.segment());
    if (known == null || paused) {
      return;
    }
    boolean possible =
        known.epoch() == wish.epoch()
            && known.primary().equals(self)
            && known.hasMember(from)
            && !from.equals(self)
            && !known.hasMember(wish.to())
            && around.stays(wish.to())
            && !pending.concern(wish.segment())
            && !memory.refusedBy(wish.segment()).contains(wish.to())
            && !memory.isFrozen(wish.segment(), nowMillis);
    if (!possible) {
      return;
    }
    MoveCopy<NodeId> move = new MoveCopy<>(wish.segment(), from, wish.to());
    pending.put(
        new PendingDecision(
            move,
            known,
            PendingDecision.wanted(self, move, known, around.bytes(wish.segment())),
            wish.to(),
            new Correction(wish.to(), ResourceVector.ZERO, ResourceVector.ZERO),
            PendingDecision.limit(move, nowNanos)));
  }

  /**
   * An operator wants a segment elsewhere, whatever the rule says. Replaces what was wished. If it
   * hurts it goes back; whoever orders it again then means it.
   */
  public void order(
      Configuration known, Placement<NodeId> to, long bytes, long nowNanos, long nowMillis) {
    PendingDecision wish = PendingDecision.of(self, known, to, MoveKind.MANUAL, bytes, nowNanos);
    pending.put(wish);
    note(known.segment(), "ordered: " + wish.text(), nowMillis);
  }

  /**
   * A segment has gone from one configuration to the next. If that is what this node wished, it and
   * the new members leave the segment alone for a while, and so does who becomes one meanwhile. An
   * order stands if the epoch was only renewed; the primary that a fail-over makes does not know
   * it.
   */
  public void adopted(Configuration former, Configuration now, long nowNanos, long nowMillis) {
    rollbacks.adopted(former, now);
    evaluator.adopted(now);
    if (now.primary().equals(self) && !former.primary().equals(self)) {
      memory.led(now.segment(), nowMillis);
    }
    if (former.primary().equals(self) && memory.isFrozen(now.segment(), nowMillis)) {
      tellMembers(now, former.members());
    }
    PendingDecision wish = pending.remove(now.segment());
    if (wish != null && wish.from().epoch() >= now.epoch()) {
      // A configuration is known before it is told here: this was wished in between.
      pending.put(wish);
      return;
    }
    if (wish == null || !wish.from().equals(former)) {
      return;
    }
    if (wish.isManual() && now.equals(former.withMembers(former.primary(), former.members()))) {
      pending.put(wish.inEpochOf(now));
      return;
    }
    boolean cameTrue =
        now.primary().equals(wish.target())
            || (now.hasMember(wish.target()) && !former.hasMember(wish.target()));
    if (cameTrue) {
      unreported.add(wish.correction(), nowNanos);
      boolean insists =
          now.segment() == parted || memory.refusedBy(now.segment()).contains(wish.target());
      memory.moved(now.segment(), nowMillis);
      tellMembers(now, List.of());
      if (wish.wanted() != null && wish.wanted().kind() != MoveKind.UNDO && !insists) {
        evaluator.begin(wish, self, now, nowNanos);
      }
    }
  }

  /** The segment is to stay where it is for a while, which some have heard already. */
  private void tellMembers(Configuration now, List<NodeId> informed) {
    Moved news = new Moved(now.segment(), now.epoch());
    now.othersThan(self).stream()
        .filter(member -> !informed.contains(member))
        .forEach(member -> output.send(member, news));
  }

  /** Another node has brought a segment here on purpose. */
  public void moved(Moved news, long nowMillis) {
    memory.moved(news.segment(), nowMillis);
  }

  private void tick(BalancerInput around, long nowNanos, long nowMillis) {
    memory.tick(nowMillis);
    if (Math.abs(windowEndsMillis - nowMillis) > policy.churn().window().toMillis()
        || nowMillis >= windowEndsMillis) {
      windowEndsMillis = nowMillis + policy.churn().window().toMillis();
      past = new Past(past.overSinceMillis(), 0, 0, past.latencyRise());
    }
    for (PendingDecision wish : pending.tick(around, nowNanos)) {
      int segment = wish.move().segment();
      memory.refused(segment, wish.target(), nowMillis);
      note(segment, "gave up, it took too long: " + wish.text(), nowMillis);
    }
  }

  private void note(int segment, String what, long nowMillis) {
    log.add(new DecisionLog.Entry(nowMillis, segment, what, ""));
  }

  /** What is wanted of this node's segments, decisions included. */
  public SortedMap<Integer, MigrationRequest> wanted(
      SortedMap<Integer, MigrationRequest> structural) {
    return pending.over(structural);
  }
}
