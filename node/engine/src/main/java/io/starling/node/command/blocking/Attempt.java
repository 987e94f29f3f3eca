package io.starling.node.command.blocking;

import io.starling.node.command.Access;
import io.starling.node.command.ForeignKey;
import io.starling.node.command.Misrouted;
import io.starling.node.command.Outgrown;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One attempt of a blocking command, until its outcome is known. A pop that is answered UNKNOWN
 * asks for its {@linkplain Receipts receipt}. What the segment cannot evaluate alone, or within a
 * turn, runs as a transaction.
 */
final class Attempt {
  /** The outcome of an attempt that took nothing, although its keys may have data. */
  static final Reply TRY_AGAIN = Receipts.TOOK_NOTHING;

  private static final long NEVER = Long.MAX_VALUE;

  private final BlockingCall call;
  private final BlockedCommand.Driver driver;
  private final Part part;
  private final WaitRequest request;
  private final Runnable changed;
  private final long sentNanos;
  private @Nullable Reply outcome;
  private @Nullable Reply unknown;
  private long recallAtNanos = NEVER;
  private boolean transaction;
  private boolean ending;

  /**
   * @param changed is run when it has an outcome, or something is due
   */
  Attempt(BlockingCall call, BlockedCommand.Driver driver, Part part, Runnable changed) {
    this.call = call;
    this.driver = driver;
    this.part = part;
    this.changed = changed;
    this.request = part.beginAttempt(driver.nextAttempt());
    this.sentNanos = driver.elapsedNanos();
  }

  void send() {
    driver.submit(
        part.segment(),
        request.encode(Access.of(call.command()).nameOf(WaitRequest.ATTEMPT)),
        this::answered);
  }

  Part part() {
    return part;
  }

  long sentNanos() {
    return sentNanos;
  }

  /** Null while it is in flight. */
  @Nullable Reply outcome() {
    return outcome;
  }

  /** The UNKNOWN that it was answered at first; null if it was not. */
  @Nullable Reply unknown() {
    return unknown;
  }

  /** If so, it has not ended its registration. A first stream read has covered all later parts. */
  boolean ranAsTransaction() {
    return transaction;
  }

  /** The command is to end, so a recall that fails is not repeated. */
  void hurry() {
    ending = true;
  }

  long dueNanos() {
    return recallAtNanos;
  }

  private void answered(Reply reply) {
    if (Outgrown.is(reply)) {
      part.mayBeRegistered();
    }
    if (Outgrown.is(reply) && request.isGuarded()) {
      end(Guard.LOOK_BACK);
    } else if (Outgrown.is(reply) || ForeignKey.is(reply)) {
      runAsTransaction();
    } else if (reply.equals(Misrouted.KEY_MOVED)) {
      part.refreshLayout(answer -> end(answer instanceof Reply.Failure ? answer : reply));
    } else if (call.leavesReceipt() && is(ErrorCode.UNKNOWN, reply)) {
      unknown = reply;
      recallAtNanos = 0;
      changed.run();
    } else {
      end(reply);
    }
  }

  private void end(Reply reply) {
    outcome = reply;
    changed.run();
  }

  private void runAsTransaction() {
    transaction = true;
    boolean gathers = call.readsStreams() && !request.hasTicket();
    driver.runAcrossSegments(
        gathers ? call.narrowedTo(part.from(), call.keyCount()) : request.command(),
        reply -> {
          if (request.hasTicket() && part.keyCount() > 1 && is(ErrorCode.WRONGTYPE, reply)) {
            runForKey(0);
          } else {
            end(isNil(reply) ? TRY_AGAIN : reply);
          }
        });
  }

  /**
   * A client that is blocked already ignores keys of another type, which a transaction does not.
   */
  private void runForKey(int index) {
    if (index == part.keyCount()) {
      end(TRY_AGAIN);
      return;
    }
    driver.runAcrossSegments(
        BlockingCall.of(call.command(), request.command()).narrowedTo(index, index + 1),
        reply -> {
          if (isNil(reply) || is(ErrorCode.WRONGTYPE, reply)) {
            runForKey(index + 1);
          } else {
            end(reply);
          }
        });
  }

  void recallIfDue() {
    if (recallAtNanos != NEVER && driver.elapsedNanos() >= recallAtNanos) {
      recallAtNanos = NEVER;
      driver.submit(part.segment(), request.encode(WaitRequest.RECALL), this::recalled);
    }
  }

  private void recalled(Reply reply) {
    // Later, a missing receipt may have been removed.
    boolean inTime = driver.elapsedNanos() - sentNanos < Receipts.RECALL_WINDOW.toNanos();
    if (inTime && !ending && (Finding.isTransient(reply) || is(ErrorCode.UNKNOWN, reply))) {
      recallAtNanos = driver.elapsedNanos() + LocalWaits.TICK.toNanos();
      changed.run();
    } else if (reply instanceof Reply.Failure || (!inTime && reply.equals(Receipts.TOOK_NOTHING))) {
      end(Objects.requireNonNull(unknown));
    } else {
      end(reply);
    }
  }

  private static boolean isNil(Reply reply) {
    return reply.equals(Reply.NIL) || reply.equals(Reply.NIL_ARRAY);
  }

  private static boolean is(ErrorCode code, Reply reply) {
    return reply instanceof Reply.Failure failure && failure.code() == code;
  }
}
