package io.starling.node.forwarding;

import io.starling.node.command.reply.Reply;
import io.starling.node.routing.RequestRun;
import io.starling.node.routing.SegmentRouter.EarlyReceiver;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Requests of a run that wait for a commit, or for the answers of another node. Nearly all get just
 * that, and soon. If anything else happens they are <em>expanded</em>: each becomes an {@link
 * Attempt}, as if it had come alone.
 */
final class WaitingRun {
  /** Whose requests they are. */
  interface Owner {
    /** The replies to these requests are set. */
    void answered(long requests);

    ReplyReceiver receiver(int index);

    /** See {@link ReplyReceiver#early}. */
    default @Nullable EarlyReceiver early(int index) {
      return null;
    }

    BrokenLines brokenLines();
  }

  private final RequestRun run;
  private final Owner owner;
  private final long sinceNanos;
  private final long firstTurn;
  private long waiting;
  private @Nullable Attempt @Nullable [] attempts;

  /**
   * @param firstTurn the {@link Attempt#turn} of the run's first request; the others follow
   */
  WaitingRun(RequestRun run, Owner owner, long sinceNanos, long firstTurn) {
    this.run = run;
    this.owner = owner;
    this.sinceNanos = sinceNanos;
    this.firstTurn = firstTurn;
  }

  RequestRun run() {
    return run;
  }

  long sinceNanos() {
    return sinceNanos;
  }

  long firstTurn() {
    return firstTurn;
  }

  /** The requests that are neither answered nor expanded. */
  long waiting() {
    return waiting;
  }

  void add(long requests) {
    waiting |= requests;
  }

  /** Adds one request, and returns the receiver of its reply. */
  ReplyReceiver await(int index) {
    waiting |= 1L << index;
    return new ReplyReceiver() {
      @Override
      public void receive(Reply reply) {
        Attempt expanded = attempts == null ? null : attempts[index];
        if (expanded != null) {
          expanded.receive(reply);
        } else if (take(index, reply)) {
          owner.answered(1L << index);
        }
      }

      @Override
      public @Nullable EarlyReceiver early() {
        return owner.early(index);
      }
    };
  }

  /**
   * Sets the reply to a request, unless that no longer waits here. {@link #deliver} must follow.
   */
  boolean take(int index, Reply reply) {
    boolean waits = (waiting >>> index & 1) != 0;
    if (waits) {
      waiting &= ~(1L << index);
      run.setReply(index, reply);
    }
    return waits;
  }

  void deliver(long taken) {
    owner.answered(taken);
  }

  /** Gives each waiting request to a consumer, with its index. */
  void expand(long timeoutNanos, ObjIntConsumer<Attempt> each) {
    @Nullable Attempt[] expanded = new Attempt[run.size()];
    attempts = expanded;
    for (; waiting != 0; waiting &= waiting - 1) {
      int index = Long.numberOfTrailingZeros(waiting);
      Attempt attempt =
          new Attempt(
              run.request(index),
              owner.receiver(index),
              sinceNanos + timeoutNanos,
              firstTurn + index,
              owner.brokenLines());
      expanded[index] = attempt;
      each.accept(attempt, index);
    }
  }
}
