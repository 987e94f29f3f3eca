package io.starling.node.replication;

import io.starling.forecast.shed.Placement;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.replication.protocol.MoveProgress;
import io.starling.node.replication.protocol.ReplicaEvent;
import io.starling.node.replication.protocol.ReplicaMessage.Gather;
import io.starling.node.replication.protocol.ReplicaMessage.LearnerReport;
import io.starling.node.replication.protocol.ReplicaMessage.PresenceReply;
import io.starling.node.replication.protocol.ReplicaMessage.Release;
import io.starling.node.replication.protocol.ReplicaMessage.Stage;
import io.starling.node.replication.protocol.TargetConfiguration;
import io.starling.node.replication.protocol.TargetConfiguration.Haste;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How an open primary brings about another primary or other members (docs/design/migration.md).
 *
 * <pre>
 * IDLE    -> FILLING: the members shall change; the new ones receive everything as learners
 * FILLING -> RAMPING: all concerned are in sync, and the next primary is a newcomer; its reads move
 *                   over to it step by step
 * RAMPING -> FILLING: somebody is not in sync any more; the reads are taken back
 * RAMPING -> IDLE:  the newcomer answers badly again; the reads are taken back, and nothing happens until
 *                   another placement is wanted
 * IDLE, FILLING, RAMPING -> SEALED: all concerned are in sync, the ramp is over, those who are new
 *                   have noted on disk that they may be members, few other segments of this loop
 *                   are on their way, nobody's loop is late ({@link HandoverLatencyProbe}), the disk has
 *                   not just become slow, and what is under way can drain in time; no new command is
 *                   evaluated
 * SEALED  -> IDLE:    the writes under way did not drain in time
 * SEALED  -> proposed: everything is committed and held by all concerned, who have just said so if
 *                     the members change ({@link ReplicaReadinessCheck}), and those who are new are still staged
 * </pre>
 *
 * Once proposed, this primary never serves in its epoch again.
 */
final class Handover {
  private final ReplicaState replica;
  private final ReplicaContext context;
  private final ProgressTracker followers;
  private final PendingWrites pending;
  private final LeaderSync sync;
  private final FollowerReadValidator confirmations;
  private final SealDelay sealDelay;
  private final Configuration configuration;
  private final HandoverParties parties;
  private final ReplicaReadinessCheck readinessCheck;
  private final HandoverLatencyProbe latencyProbe;
  private @Nullable Placement<NodeId> target;
  private RampDemand demand;
  private @Nullable Ramp ramp;
  private boolean ramped;
  private long signAtNanos;

  /** The target whose newcomer answered badly; null if none did. */
  private @Nullable Placement<NodeId> spoilt;

  private Haste haste = Haste.CAUTIOUS;
  private boolean renewing;
  private boolean sealed;
  private long sealedAtNanos;
  private long notBeforeNanos;
  private long stageAtNanos;

  Handover(
      ReplicaState replica,
      ReplicaContext context,
      ProgressTracker followers,
      PendingWrites pending,
      LeaderSync sync,
      FollowerReadValidator confirmations,
      SealDelay sealDelay) {
    this.sealDelay = sealDelay;
    this.replica = replica;
    this.context = context;
    this.followers = followers;
    this.pending = pending;
    this.sync = sync;
    this.confirmations = confirmations;
    this.configuration = replica.configuration();
    this.parties = new HandoverParties(context, configuration, followers);
    this.readinessCheck = new ReplicaReadinessCheck(context, configuration);
    this.latencyProbe = new HandoverLatencyProbe(context, configuration);
    this.demand = new RampDemand(replica.demand().count(), context.nanos());
    this.notBeforeNanos = context.nanos();
    this.stageAtNanos = context.nanos();
    this.signAtNanos = context.nanos();
  }

  boolean isSealed() {
    return sealed;
  }

  /** How far the segment has come on its way elsewhere; null if it stays. */
  @Nullable MoveProgress progress() {
    Placement<NodeId> goal = target;
    if (goal == null || renewing) {
      return null;
    }
    MoveProgress.Stage open =
        ramp == null ? MoveProgress.Stage.FILLING : MoveProgress.Stage.RAMPING;
    MoveProgress.Stage stage = sealed ? MoveProgress.Stage.SEALED : open;
    return new MoveProgress(
        goal,
        replica.isWedged() ? MoveProgress.Stage.PROPOSED : stage,
        followers.all().stream()
            .filter(each -> each.isLearner() && goal.members().contains(each.node()))
            .map(sync::progress)
            .toList());
  }

  /** The reads that are on their way to a newcomer; null if there are none. */
  @Nullable Ramp ramp() {
    return ramp;
  }

  /** Goes on as the primary of the next epoch, with the same members. */
  void renew() {
    if (!sealed) {
      endRamp();
      renewing = true;
      target = new Placement<>(configuration.primary(), configuration.members());
    }
  }

  /** Sets where the segment should be; nothing happens if it is there. */
  void setTarget(TargetConfiguration aim) {
    if (sealed || renewing) {
      return;
    }
    Placement<NodeId> desired = aim.placement();
    boolean isThere =
        desired.primary().equals(configuration.primary())
            && desired.members().equals(configuration.members());
    if (isThere || !desired.equals(target)) {
      end();
      sealDelay.reset();
      spoilt = null;
      demand = new RampDemand(replica.demand().count(), context.nanos());
    }
    target = isThere ? null : desired;
    haste = aim.haste();
    List<NodeId> learners = new ArrayList<>(desired.members());
    learners.addAll(aim.learners());
    learners.removeAll(configuration.members());
    followers.next(desired.members());
    followers.retainLearners(learners).forEach(this::letGo);
    for (NodeId node : learners) {
      if (!followers.addLearner(node)) {
        // So many learners have come and gone that this epoch has no place for another one.
        renew();
      }
    }
  }

  private void letGo(FollowerProgress learner) {
    sync.letGo(learner);
    release(learner.node(), learner.slot());
  }

  private void release(NodeId node, long term) {
    context.output().send(node, new Release(configuration.segment(), configuration.epoch(), term));
  }

  /**
   * Somebody who is no member holds a copy. Who is no learner is not part of anything that this
   * primary has proposed, or ever will in this term, and is let go.
   */
  void reported(NodeId from, LearnerReport report) {
    FollowerProgress follower = followers.find(from);
    if (follower == null) {
      release(from, report.term());
    } else if (follower.isLearner()) {
      if (report.state() == LearnerReport.State.STAGED && report.term() == follower.slot()) {
        follower.noteStaged();
      }
      want(follower, /* durably= */ false);
    }
  }

  private void want(FollowerProgress learner, boolean durably) {
    context
        .output()
        .send(
            learner.node(),
            new Stage(configuration.segment(), configuration.epoch(), learner.slot(), durably));
  }

  void tick() {
    Placement<NodeId> wanted = target;
    if (wanted == null || wanted.equals(spoilt) || context.nanos() - notBeforeNanos < 0) {
      return;
    }
    if (!sealed && !isReady(wanted)) {
      end();
    } else if (!sealed && isRamped(wanted) && isStaged(wanted) && isGoodMoment(wanted)) {
      seal(wanted);
    } else if (sealed) {
      proposeOrUndo(wanted);
    }
  }

  boolean hasWork() {
    return target != null;
  }

  /** If all have just answered the rehearsal, and nothing is under way, that was the roll call. */
  private void seal(Placement<NodeId> wanted) {
    boolean justHeard = latencyProbe.hasJustHeard(parties.concerned(wanted));
    sealed = true;
    latencyProbe.forget();
    sealedAtNanos = context.nanos();
    readinessCheck.begin();
    context
        .output()
        .happened(new ReplicaEvent.Sealed(configuration.segment(), configuration.epoch()));
    if (justHeard && holdEverything(wanted)) {
      propose(wanted);
    } else {
      proposeOrUndo(wanted);
    }
  }

  /**
   * Whether the reads have moved over as far as they shall. Those of a segment that nobody has read
   * since it was to move, that is busy, or that a member leads already, need not.
   */
  private boolean isRamped(Placement<NodeId> wanted) {
    long length = context.settings().ramp().length().toNanos();
    Ramp present = ramp;
    if (present != null) {
      askForASignOfLife(present.newcomer());
    }
    if (ramped || renewing || length == 0 || configuration.hasMember(wanted.primary())) {
      return true;
    }
    if (haste != Haste.CAUTIOUS || demand.isTooHigh(replica.demand().count(), context.nanos())) {
      endRamp();
      ramped = true;
      return true;
    }
    if (present == null) {
      ramped = !demand.hasReads(replica.demand().count());
      if (!ramped) {
        ramp = new Ramp(wanted.primary(), confirmations, length, context.nanos());
        tellShare(wanted.primary(), ramp.percent());
      }
      return ramped;
    }
    switch (present.tick(context.nanos())) {
      case GOES_ON -> {}
      case NEXT_STEP -> tellShare(present.newcomer(), present.percent());
      case DONE -> ramped = true;
      case FAILED -> spoil(wanted, present);
    }
    return ramped;
  }

  /** A newcomer to whom next to nothing is written and of whom little is read says nothing else. */
  private void askForASignOfLife(NodeId newcomer) {
    if (context.nanos() - signAtNanos >= 0) {
      signAtNanos = context.nanos() + context.settings().resendAfter().toNanos();
      context.output().send(newcomer, new Gather(configuration));
    }
  }

  private void tellShare(NodeId newcomer, int percent) {
    int segment = configuration.segment();
    long epoch = configuration.epoch();
    context.output().happened(new ReplicaEvent.ReadsShared(segment, epoch, newcomer, percent));
  }

  /** Whoever wanted this must hear that it is no good, and want something else. */
  private void spoil(Placement<NodeId> wanted, Ramp failed) {
    spoilt = wanted;
    endRamp();
    context
        .output()
        .happened(
            new ReplicaEvent.RampFailed(
                configuration.segment(),
                configuration.epoch(),
                failed.newcomer(),
                failed.failure()));
  }

  /** This primary answers all reads again; a later ramp begins anew. */
  private void endRamp() {
    ramped = false;
    Ramp present = ramp;
    if (present != null) {
      ramp = null;
      tellShare(present.newcomer(), 0);
    }
  }

  /** A node says that it holds its copy. */
  void present(NodeId node, PresenceReply told) {
    readinessCheck.answered(node, told);
    latencyProbe.answered(node, told);
    if (!sealed && latencyProbe.isUnderWay() && !replica.isWedged()) {
      tick();
    }
  }

  /** Something that a seal waits for has come: a segment that nobody serves waits for no tick. */
  void goOn() {
    Placement<NodeId> wanted = target;
    if (sealed && wanted != null && !replica.isWedged()) {
      proposeOrUndo(wanted);
    }
  }

  /** Whether what is under way has lately arrived within the time that a seal has. */
  private boolean canDrain(Placement<NodeId> wanted) {
    long since = context.nanos() - context.settings().sealMax().toNanos();
    PendingWrite oldest = pending.oldestUncommitted();
    return (oldest == null || oldest.createdAtNanos() - since > 0)
        && parties.concerned(wanted).stream()
            .map(followers::find)
            .allMatch(each ->
                each == null || !pending.isOwed(each.slot(), each.followsSinceNanos(), since));
  }

  /**
   * Moves come in crowds when a node joins, stops or is back, and a seal is as long as the loops of
   * those concerned are late. A renewal gives nothing away, and waits for nobody.
   */
  private boolean isGoodMoment(Placement<NodeId> wanted) {
    if (renewing) {
      return sealDelay.endReadLeases();
    }
    int segment = configuration.segment();
    if (sealDelay.isDue()) {
      latencyProbe.forget();
      context.handovers().giveBack(segment);
      return false;
    }
    // Replies keep their order, so each seal stalls a busy connection: better once than in turn.
    boolean idle = haste == Haste.URGENT || replica.heat().isUnused(context.nanos());
    if (!idle && context.output().isDiskBrieflySlow()) {
      context.handovers().giveBack(segment);
      return false;
    }
    if (!latencyProbe.isDue() || !context.handovers().tryTake(segment, idle, context.nanos())) {
      return false;
    }
    boolean unleased = sealDelay.endReadLeases();
    boolean prompt =
        latencyProbe.isOver(
            wanted.members().stream()
                .filter(node -> context.peers().isReachable(node, context.nanos()))
                .filter(node -> !context.isAiling(node) && !parties.lags(node))
                .toList(),
            idle);
    boolean good = prompt && unleased && canDrain(wanted);
    if (!good && (prompt || !latencyProbe.isUnderWay())) {
      context.handovers().giveBack(segment);
    }
    return good;
  }

  private boolean keepsMembers(Placement<NodeId> wanted) {
    return wanted.members().equals(configuration.members());
  }

  /** The epoch is over, or the hand-over is. */
  void end() {
    endRamp();
    latencyProbe.forget();
    context.handovers().giveBack(configuration.segment());
  }

  /** Whether all who are concerned equal this primary. */
  private boolean isReady(Placement<NodeId> wanted) {
    if (renewing) {
      return true;
    }
    return !awaitsNewcomer(wanted) && parties.concerned(wanted).stream().allMatch(this::isInSync);
  }

  boolean awaitsNewcomer() {
    return target != null && !sealed && awaitsNewcomer(target);
  }

  /** So it is with most moves, for most of their time, at each tick. */
  private boolean awaitsNewcomer(Placement<NodeId> wanted) {
    for (NodeId node : wanted.members()) {
      if (!configuration.hasMember(node) && !isInSync(node)) {
        return true;
      }
    }
    return false;
  }

  /** Who goes may have the last good copy of what is damaged here. */
  private boolean allStay() {
    Placement<NodeId> wanted = target;
    return wanted != null
        && configuration.members().stream()
            .filter(parties::isThere)
            .allMatch(wanted.members()::contains);
  }

  private boolean isInSync(NodeId node) {
    if (node.equals(context.self())) {
      return renewing || !replica.damage().exists() || allStay();
    }
    FollowerProgress follower = followers.find(node);
    return follower != null
        && follower.isInSync()
        && context.peers().isReachable(node, context.nanos());
  }

  private void proposeOrUndo(Placement<NodeId> wanted) {
    boolean present = keepsMembers(wanted) || readinessCheck.isComplete(parties.concerned(wanted));
    if (present && holdEverything(wanted)) {
      propose(wanted);
    } else if (context.nanos() - sealedAtNanos > context.settings().sealMax().toNanos()) {
      end();
      sealed = false;
      renewing = false;
      context
          .output()
          .happened(new ReplicaEvent.Unsealed(configuration.segment(), configuration.epoch()));
      notBeforeNanos = context.nanos() + 4 * context.settings().sealMax().toNanos();
    }
  }

  private boolean holdEverything(Placement<NodeId> wanted) {
    return isReady(wanted) && isDrained(parties.concerned(wanted)) && isStaged(wanted);
  }

  private void propose(Placement<NodeId> wanted) {
    Configuration next = configuration.withMembers(wanted.primary(), wanted.members());
    context
        .output()
        .happened(
            new ReplicaEvent.HandingOver(
                configuration.segment(), configuration.epoch(), wanted.primary()));
    replica.chain().proposeAsPrimary(next, context.nanos());
  }

  /**
   * Whether all who are new have noted on disk that they may be members; asks those who have not.
   */
  private boolean isStaged(Placement<NodeId> wanted) {
    boolean due = context.nanos() - stageAtNanos >= 0;
    boolean all = true;
    for (NodeId node : wanted.members()) {
      FollowerProgress follower = followers.find(node);
      if (follower != null && follower.isLearner() && !follower.isStaged()) {
        all = false;
        if (due) {
          stageAtNanos = context.nanos() + context.settings().resendAfter().toNanos();
          want(follower, /* durably= */ true);
        }
      }
    }
    return all;
  }

  /** Whether nothing is under way to any of these nodes: they hold all that was ever written. */
  private boolean isDrained(List<NodeId> nodes) {
    if (pending.hasUncommitted()) {
      return false;
    }
    for (NodeId node : renewing ? List.<NodeId>of() : nodes) {
      FollowerProgress follower = followers.find(node);
      if (follower != null
          && follower.isInSync()
          && pending.isOwed(follower.slot(), follower.followsSinceNanos(), context.nanos())) {
        return false;
      }
    }
    return true;
  }
}
