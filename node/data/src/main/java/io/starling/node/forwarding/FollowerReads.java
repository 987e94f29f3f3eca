package io.starling.node.forwarding;

import io.starling.node.command.reply.Reply;
import io.starling.node.replication.LeaseReads;
import io.starling.node.replication.protocol.Now;
import io.starling.node.replication.protocol.ReadReceiver;
import io.starling.node.routing.SegmentRequest;
import io.starling.storage.id.NodeId;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Finds a copy other than the primary's for a linearizable read, and has the one here answer. */
final class FollowerReads {
  /**
   * A copy in this zone that did not answer is not asked for so long. It may get a lease by then.
   */
  private static final long NEARBY_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final DispatcherHost host;
  private final Forwards forwarded;
  private final int waitingMax;

  /** By segment. */
  private final Map<Integer, Long> pausedUntilNanos = new TreeMap<>();

  private int waiting;

  FollowerReads(DispatcherHost host, Forwards forwarded, DispatcherSettings settings) {
    this.host = host;
    this.forwarded = forwarded;
    this.waitingMax = settings.waitingMax();
  }

  /** Reads that wait for the primary's confirmation. */
  int waiting() {
    return waiting;
  }

  /** Answers a read of this node's own client at once, if a lease allows it. */
  boolean answersByLease(Attempt attempt, Now now) {
    return mayPassPrimary(attempt) && answers(attempt, now);
  }

  private boolean mayPassPrimary(Attempt attempt) {
    SegmentRequest request = attempt.request();
    return suits(request) && !forwarded.holdsAnyBefore(request.connection(), request.segment());
  }

  private static boolean suits(SegmentRequest request) {
    return LeaseReads.suits(request.command(), request.levels(), request.context());
  }

  private boolean answers(Attempt attempt, Now now) {
    Reply reply = host.readByLease(attempt.request(), now);
    if (reply != null) {
      answer(attempt, reply);
    }
    return reply != null;
  }

  /** The copy here has just evaluated it. */
  private void answer(Attempt attempt, Reply reply) {
    long nanos = host.evaluationNanos();
    if (nanos > 0 && !(reply instanceof Reply.Failure)) {
      attempt.took(nanos);
    }
    attempt.receive(reply);
  }

  /** The node that should try a read of this node's own client first; null for the primary. */
  @Nullable NodeId readerOf(Attempt attempt, Now now) {
    SegmentRequest request = attempt.request();
    if (!attempt.mayReadFromFollower()) {
      return null;
    }
    NodeId nearby = mayPassPrimary(attempt) ? nearbyCopy(request.segment(), now) : null;
    boolean hot = host.spreadsReads(request.segment()) && !forwarded.holdsWriteBefore(request);
    return nearby == null && hot ? host.self() : nearby;
  }

  @Nullable NodeId nearbyCopy(int segment, Now now) {
    NodeId nearby = host.nearbyCopy(segment);
    Long until = nearby == null ? null : pausedUntilNanos.get(segment);
    return until != null && now.monotonicNanos() - until < 0 ? null : nearby;
  }

  /** Another node has not answered a read from its copy. */
  void missed(int segment, Now now) {
    pausedUntilNanos.put(segment, now.monotonicNanos() + NEARBY_PAUSE_NANOS);
  }

  /**
   * Takes a read that another node has sent to the copy here. A member without a lease refuses it:
   * to ask the primary for each read would cost more than to send the read there.
   */
  boolean takesForwarded(Attempt attempt, Runnable inVain, Now now) {
    if (suits(attempt.request()) && answers(attempt, now)) {
      return true;
    }
    int segment = attempt.request().segment();
    return (host.spreadsReads(segment) || !host.lacksReadLease(segment))
        && takes(attempt, inVain, now);
  }

  /** Has the primary confirm a read of the copy here; {@code inVain} is told if it does not. */
  boolean takes(Attempt attempt, Runnable inVain, Now now) {
    ReadReceiver receiver =
        new ReadReceiver() {
          @Override
          public void receive(Reply reply) {
            waiting--;
            answer(attempt, reply);
          }

          @Override
          public void notConfirmed() {
            waiting--;
            inVain.run();
          }
        };
    boolean taken = waiting < waitingMax && host.readConfirmed(attempt.request(), receiver, now);
    waiting += taken ? 1 : 0;
    return taken;
  }
}
