package io.starling.node.replication;

import io.starling.antientropy.stream.FrameCodec;
import io.starling.antientropy.sync.SourceCopy;
import io.starling.antientropy.sync.SourceSession;
import io.starling.antientropy.sync.SyncChannel;
import io.starling.antientropy.sync.SyncFailure;
import io.starling.antientropy.sync.SyncMessage;
import io.starling.antientropy.sync.SyncMessage.SyncFrame;
import io.starling.antientropy.sync.SyncMessage.SyncFrameReceived;
import io.starling.antientropy.sync.SyncOutcome;
import io.starling.antientropy.sync.SyncOutput;
import io.starling.antientropy.sync.SyncProgress;
import io.starling.antientropy.sync.SyncSettings;
import io.starling.node.replication.CopyComparison.Finding.Different;
import io.starling.node.replication.CopyComparison.Finding.Equal;
import io.starling.node.replication.CopyComparison.Finding.NotCompared;
import io.starling.node.replication.FollowerProgress.State;
import io.starling.node.replication.protocol.Completeness;
import io.starling.node.replication.protocol.MoveProgress;
import io.starling.node.replication.protocol.ReplicaEvent;
import io.starling.node.replication.protocol.ReplicaMessage.CopySummary;
import io.starling.node.replication.protocol.ReplicaMessage.Gather;
import io.starling.storage.entry.Version;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes the copies of all recipients equal to the primary's own, one session for each that is
 * behind, as far as the permits of the loop reach (docs/design/anti-entropy.md).
 */
final class LeaderSync {
  /** Who had no room a moment ago has none now: to begin again would ship the same once more. */
  private static final Duration FULL_PAUSE = Duration.ofSeconds(10);

  /** Of a lease: in that time those who have waited for a hand-over have their answers. */
  private static final int CLIENTS_FIRST_PART = 32;

  private final ReplicaState replica;
  private final ReplicaContext context;
  private final BooleanSupplier isOpen;
  private final ProgressTracker followers;
  private final PendingWrites pending;
  private final Supplier<Version> marker;
  private final BulkTransfers bulk;
  private final TreeMap<NodeId, SourceSession> sessions = new TreeMap<>();
  private final TreeMap<NodeId, Long> tryAgainNanos = new TreeMap<>();
  private final TreeMap<NodeId, Shipment> shipments = new TreeMap<>();
  private final TreeMap<NodeId, CopyComparison.Listener> listeners = new TreeMap<>();

  /** Learners to which the copy is on its way. */
  private final TreeSet<NodeId> shipping = new TreeSet<>();

  /** Those whose last pause was for lack of space; asking to be compared does not end it. */
  private final TreeSet<NodeId> shortOfSpace = new TreeSet<>();

  /** Those last found unreachable. They may have missed the epoch, so they are gathered first. */
  private final TreeSet<NodeId> absent = new TreeSet<>();

  /** Members whose root equalled the own at the end of the merge. */
  private final TreeSet<NodeId> equalAtMerge = new TreeSet<>();

  private final TreeSet<NodeId> withoutPermit = new TreeSet<>();

  private long compareAtNanos;

  /**
   * @param marker the version of the last write that was applied to the own copy
   */
  LeaderSync(
      ReplicaState replica,
      ReplicaContext context,
      ProgressTracker followers,
      PendingWrites pending,
      Supplier<Version> marker,
      BooleanSupplier isOpen) {
    this.replica = replica;
    this.context = context;
    this.isOpen = isOpen;
    this.followers = followers;
    this.pending = pending;
    this.marker = marker;
    this.bulk = new BulkTransfers(replica, context, followers, this::bulkEnded);
    this.compareAtNanos = context.nanos() + context.random().nextLong(compareInterval());
  }

  /**
   * Makes nobody equal for a moment: that takes a sync of the journal on each member, and all of
   * them have what was acknowledged or are not needed for it.
   */
  void letClientsGoFirst() {
    long moment = context.settings().lease().grantedNanos() / CLIENTS_FIRST_PART;
    followers.all().forEach(follower -> pause(follower, Duration.ofNanos(moment)));
  }

  void tick() {
    context.cleanup().continuePurge(replica.segment(), replica.ownCopy(), context.nanos());
    bulk.tick();
    if (!sessions.isEmpty()) {
      sessions.values().stream().toList().forEach(session -> session.tick(context.nanos()));
    }
    for (FollowerProgress follower : followers.all()) {
      if (follower.isExcluded() && context.peers().isReachable(follower.node(), context.nanos())) {
        follower.include();
      }
      Long notBefore = tryAgainNanos.get(follower.node());
      boolean due = notBefore == null || context.nanos() - notBefore >= 0;
      if (follower.state() != State.SYNCING && due) {
        approach(follower);
      }
    }
    compareIfDue();
  }

  /** An absent member is no work: heartbeats show when it returns. */
  boolean hasWork() {
    for (FollowerProgress follower : followers.all()) {
      if (follower.isLearner()
          || (!follower.isInSync()
              && context.peers().isReachable(follower.node(), context.nanos()))) {
        return true;
      }
    }
    return !sessions.isEmpty();
  }

  long compareAtNanos() {
    return compareAtNanos;
  }

  /**
   * Offers the root to those in sync as well: what their disks have lost shows, and is made good.
   */
  private void compareIfDue() {
    if (context.nanos() - compareAtNanos < 0 || replica.ownCopy().isPurging()) {
      return;
    }
    compareAtNanos = context.nanos() + compareInterval();
    for (FollowerProgress follower : followers.all()) {
      if (mayCompare(follower)) {
        offer(follower);
      }
    }
  }

  /** Takes a permit if so. */
  private boolean mayCompare(FollowerProgress follower) {
    boolean idle = follower.isInSync() && !sessions.containsKey(follower.node());
    return idle && context.permits().tryAcquire(follower.node());
  }

  /** Compares with every recipient now, and tells what came of it; how many there are. */
  int compare(CopyComparison.Listener listener) {
    replica.wake();
    for (FollowerProgress follower : followers.all()) {
      if (mayCompare(follower)) {
        listeners.put(follower.node(), listener);
        offer(follower);
      } else {
        String why =
            follower.isInSync()
                ? "other comparisons are in progress"
                : "the replica is not in sync";
        listener.compared(follower.node(), new NotCompared(why));
      }
    }
    return followers.all().size();
  }

  private long compareInterval() {
    return context.settings().audit().compareInterval().toNanos();
  }

  /**
   * One that has been silent is asked for a sign of life first; any answer will do. So is a learner
   * that is in sync: without writes nothing else makes it speak, and who is silent takes over
   * nothing.
   */
  private void approach(FollowerProgress follower) {
    boolean reachable = context.peers().isReachable(follower.node(), context.nanos());
    if (!reachable) {
      absent.add(follower.node());
    }
    if (!reachable || absent.remove(follower.node()) || !follower.knowsEpoch()) {
      context.output().send(follower.node(), new Gather(replica.configuration()));
      pause(follower);
    } else if (follower.state() == State.BEHIND
        && !replica.order().isIncomplete()
        && !replica.ownCopy().isPurging()
        && (!follower.isLearner() || budgetAllows(follower))
        && mayStart(follower.node())) {
      start(follower);
    }
  }

  /**
   * The remaining copies of a move do not wait for the debt of its first copy. At a low rate limit
   * the move would count as stalled before that is paid, and would start over for ever.
   */
  private boolean budgetAllows(FollowerProgress learner) {
    boolean partlyDone = followers.all().stream().anyMatch(it -> it.isLearner() && it.isInSync());
    return partlyDone
        ? context.moveBudget().hasTurn(learner.node(), isSmall())
        : context.moveBudget().mayBegin(learner.node(), isSmall());
  }

  /**
   * Permits bound the memory of frames. Equal copies need none, so a failover opens all its
   * segments at once.
   */
  private boolean mayStart(NodeId node) {
    return (equalAtMerge.remove(node) && !isOpen.getAsBoolean() && withoutPermit.add(node))
        || context.permits().tryAcquire(node);
  }

  void equalAtMerge(List<NodeId> members) {
    equalAtMerge.addAll(members);
  }

  /**
   * A sign of life has come. A copy that is in sync but has had a gap is compared, which makes it
   * complete again; resends get the time to close the gap first, so that nothing is transferred.
   */
  void answered(FollowerProgress follower, CopySummary summary) {
    absent.remove(follower.node());
    boolean hadGap = summary.completeness() != Completeness.COMPLETE && !summary.suspect();
    if (!hadGap || !shortOfSpace.contains(follower.node())) {
      tryAgainNanos.remove(follower.node());
    }
    long overdue = context.nanos() - context.settings().resendAfter().toNanos() / 2;
    if (hadGap
        && follower.shortage() == null
        && !replica.ownCopy().isPurging()
        && !replica.isWedged()
        && !pending.isOwed(follower.slot(), follower.followsSinceNanos(), overdue)
        && mayCompare(follower)) {
      offer(follower);
    }
  }

  private void pause(FollowerProgress follower) {
    pause(follower, context.settings().resendAfter());
  }

  private void pause(FollowerProgress follower, Duration time) {
    if (time.equals(FULL_PAUSE)) {
      shortOfSpace.add(follower.node());
    } else {
      shortOfSpace.remove(follower.node());
    }
    tryAgainNanos.put(follower.node(), context.nanos() + time.toNanos());
  }

  private void start(FollowerProgress follower) {
    if (follower.isLearner() && !isSmall() && shipping.add(follower.node())) {
      context.moveBudget().begun(follower.node());
    }
    follower.follow(context.nanos());
    shipment(follower.node()).begun();
    if (!follower.isLearner() || isSmall() || !bulk.begin(follower, marker.get())) {
      offer(follower);
    }
  }

  /** The session that compares the roots inherits the transfer's permit. */
  private void bulkEnded(FollowerProgress learner, long bytes, @Nullable SyncFailure failure) {
    shipment(learner.node()).received(bytes);
    if (failure != null) {
      finished(learner, new SyncOutcome.Failed(failure));
      return;
    }
    if (bytes > 0) {
      noteShipped(learner.node());
    }
    offer(learner);
  }

  private boolean isSmall() {
    return context.loadTurns().isSmall(replica.ownCopy().usedBytes());
  }

  private void offer(FollowerProgress follower) {
    SyncSettings settings = context.settings().sync();
    if (follower.isLearner()) {
      settings = settings.withFramesUpTo(context.moveBudget().frameBytesMax());
    }
    SourceSession session =
        SourceSession.push(
            new SyncChannel(context.nextId(), settings, new Output(follower)),
            new SourceCopy(
                replica.ownCopy(),
                marker,
                pending::uncommittedBatch,
                () -> !isOpen.getAsBoolean(),
                replica.damage()::found));
    sessions.put(follower.node(), session);
    session.start(context.nanos());
  }

  void receive(FollowerProgress follower, SyncMessage message) {
    bulk.receive(follower.node(), message);
    SourceSession session = sessions.get(follower.node());
    if (session == null || !(message instanceof SyncMessage.ToSource toSource)) {
      return;
    }
    if (follower.isLearner() && toSource instanceof SyncFrameReceived) {
      context.moveBudget().goOn(() -> goOn(follower, session, toSource), context.nanos());
    } else {
      session.received(toSource, context.nanos());
    }
  }

  private void noteShipped(NodeId node) {
    if (shipping.remove(node)) {
      context.moveBudget().shipped(node);
    }
  }

  /** What was held back comes to nothing if another session has begun meanwhile. */
  private void goOn(
      FollowerProgress follower, SourceSession session, SyncMessage.ToSource message) {
    if (sessions.get(follower.node()) == session) {
      replica.damage().tryRun(() -> session.received(message, context.nanos()));
      if (session.hasShipped()) {
        noteShipped(follower.node());
      }
    }
  }

  /** A recipient has missed something: it must be made equal again. */
  void fallBehind(FollowerProgress follower) {
    boolean full = follower.shortage() != null;
    follower.become(State.BEHIND);
    cancel(follower.node(), "the replica missed concurrent writes");
    if (full) {
      pause(follower, FULL_PAUSE);
    }
  }

  /**
   * A learner is one no more. If it is wanted again it begins anew, and nobody would end the old
   * session and give its permit back.
   */
  void letGo(FollowerProgress learner) {
    cancel(learner.node(), "the learner was removed");
    shipments.remove(learner.node());
    bulk.forget(learner.node());
  }

  /** The connection to a node broke: what was under way with it is lost. */
  void disconnected(NodeId peer) {
    cancel(peer, "the connection was lost");
  }

  private void cancel(NodeId node, String why) {
    SourceSession session = sessions.get(node);
    boolean running = session != null || bulk.isFilling(node);
    bulk.cancel(node);
    if (session != null) {
      session.cancel();
    }
    if (running) {
      shipment(node).failed(why);
    }
  }

  private Shipment shipment(NodeId node) {
    return shipments.computeIfAbsent(node, _ -> new Shipment());
  }

  /** How far a learner has come. */
  MoveProgress.Newcomer progress(FollowerProgress learner) {
    SourceSession session = sessions.get(learner.node());
    SyncProgress now = session == null ? bulk.progress(learner.node()) : session.progress();
    Shipment shipment = shipment(learner.node());
    return new MoveProgress.Newcomer(
        learner.node(),
        learner.isInSync(),
        now.comparing(),
        learner.isInSync() ? 1 : now.part(),
        learner.isTracked() ? pending.owed(learner.slot()) : 0,
        Math.max(1, shipment.attempts()),
        shipment.lastError());
  }

  /** The epoch is over. */
  void end() {
    bulk.end();
    sessions.values().stream().toList().forEach(SourceSession::cancel);
    FollowerSync.finishPurge(replica);
  }

  private void finished(FollowerProgress follower, SyncOutcome outcome) {
    SourceSession session = sessions.remove(follower.node());
    if (session != null) {
      shipment(follower.node()).received(session.progress().bytesReceived());
    }
    tell(follower.node(), session, outcome);
    if (!withoutPermit.remove(follower.node())) {
      context.permits().release(follower.node());
    }
    noteShipped(follower.node());
    if (outcome instanceof SyncOutcome.PeerEqual equal) {
      inSync(follower, equal.marker());
    } else {
      follower.become(State.BEHIND);
      boolean full = outcome.equals(new SyncOutcome.Failed(SyncFailure.TARGET_FULL));
      pause(follower, full ? FULL_PAUSE : context.settings().resendAfter());
      if (!follower.isLearner()) {
        pending.abandonWaitersForAll("a replica is no longer known to be in sync");
      }
    }
    if (outcome.equals(new SyncOutcome.Failed(SyncFailure.TARGET_BUSY))) {
      long until = context.nanos() + context.settings().resendAfter().toNanos();
      context.moveBudget().busy(follower.node(), until);
    } else if (outcome instanceof SyncOutcome.Failed failed) {
      shipment(follower.node()).failed(failed.reason());
    }
    if (outcome.equals(new SyncOutcome.Failed(SyncFailure.TARGET_FULL)) && follower.isLearner()) {
      context
          .output()
          .happened(
              new ReplicaEvent.LearnerLost(
                  replica.segment(), replica.configuration().epoch(), follower.node()));
    }
    if (outcome.equals(new SyncOutcome.Failed(SyncFailure.SOURCE_DAMAGED))) {
      replica.damage().foundDifference();
    }
  }

  private void tell(NodeId node, @Nullable SourceSession session, SyncOutcome outcome) {
    CopyComparison.Listener listener = listeners.remove(node);
    if (listener == null || session == null) {
      return;
    }
    OptionalInt leaves = session.firstDifference();
    if (leaves.isPresent()) {
      listener.compared(node, new Different(leaves.getAsInt()));
    } else if (outcome instanceof SyncOutcome.PeerEqual) {
      listener.compared(node, new Equal());
    } else {
      listener.compared(node, new NotCompared("the comparison was aborted"));
    }
  }

  /** All that is part of the marker is held by the recipient, durably: as good as acknowledged. */
  private void inSync(FollowerProgress follower, Version through) {
    boolean caughtUp = !follower.isInSync();
    follower.become(State.IN_SYNC);
    if (through.epoch() == replica.configuration().epoch()) {
      pending.heldThrough(through.sequence(), follower.slot(), !follower.isLearner());
    }
    if (caughtUp) {
      context
          .output()
          .happened(
              new ReplicaEvent.CaughtUp(
                  replica.segment(),
                  replica.configuration().epoch(),
                  follower.node(),
                  follower.isLearner(),
                  shipment(follower.node()).bytesReceived()));
    }
  }

  private final class Output implements SyncOutput {
    private final FollowerProgress follower;

    Output(FollowerProgress follower) {
      this.follower = follower;
    }

    @Override
    public void send(SyncMessage message) {
      if (follower.isLearner() && message instanceof SyncFrame frame) {
        context.moveBudget().spend(FrameCodec.expandedLength(frame.bytes()), context.nanos());
      }
      context.output().send(follower.node(), replica.syncMessage(message));
    }

    @Override
    public void finished(SyncOutcome outcome) {
      LeaderSync.this.finished(follower, outcome);
    }
  }
}
