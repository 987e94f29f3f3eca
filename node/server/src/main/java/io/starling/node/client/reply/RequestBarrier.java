package io.starling.node.client.reply;

import io.starling.node.command.reply.Reply;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Keeps a command from overtaking the others of its connection, and from being overtaken. */
public final class RequestBarrier {
  private final ReplyStream replies;
  private final Consumer<Reply> awaitedWrites;
  private @Nullable PendingReply heldFor;
  private @Nullable Runnable postponed;
  private @Nullable PendingReply latest;
  private long dispatched;
  private boolean holdAsked;

  /**
   * @param awaitedWrites takes the reply to each write that has closed the barrier
   */
  public RequestBarrier(ReplyStream replies, Consumer<Reply> awaitedWrites) {
    this.awaitedWrites = awaitedWrites;
    this.replies = replies;
  }

  public void beforeDispatch() {
    holdAsked = false;
    latest = null;
    dispatched++;
  }

  /** Closes the barrier until the request being dispatched is answered. */
  public void hold() {
    holdAsked = true;
  }

  /**
   * Can hold the request being dispatched at a later time; false if another has followed by then.
   */
  public BooleanSupplier lateHold() {
    long own = dispatched;
    return () -> {
      if (own == dispatched) {
        holdAsked = true;
        heldFor = latest;
      }
      return own == dispatched;
    };
  }

  public void afterDispatch(PendingReply reply) {
    latest = reply.reply() == null ? reply : null;
    if (holdAsked) {
      heldFor = latest;
      report(reply);
    }
  }

  private void report(PendingReply held) {
    Reply reply = held.reply();
    if (reply instanceof Reply.Failure && held.mayWrite()) {
      awaitedWrites.accept(reply);
    }
  }

  /** Runs this at once, or when all requests before the held one are answered. */
  public void whenAllBeforeAreAnswered(Runnable task) {
    if (replies.isIdle() || heldIsNext()) {
      task.run();
    } else {
      postponed = task;
    }
  }

  public void runPostponedIfDue() {
    Runnable next = postponed;
    if (next != null && heldIsNext()) {
      postponed = null;
      next.run();
    }
  }

  /** The connection is gone: a request that has not begun never will. */
  public void release() {
    if (postponed != null && heldFor != null) {
      postponed = null;
      heldFor.release();
    }
  }

  private boolean heldIsNext() {
    return heldFor != null && replies.isNext(heldFor);
  }

  public void onAnswered(PendingReply answered) {
    if (latest == answered) {
      latest = null;
    }
    if (heldFor == answered) {
      heldFor = null;
      postponed = null;
      report(answered);
    }
  }

  /** Whether further requests may be taken. */
  public boolean isOpen() {
    return heldFor == null;
  }

  /** The held request's time so far is no latency, and it needs no transfer permit any more. */
  public void restartHeld(long nowNanos) {
    if (heldFor != null) {
      heldFor.restart(nowNanos);
    }
  }
}
