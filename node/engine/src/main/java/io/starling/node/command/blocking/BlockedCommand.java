package io.starling.node.command.blocking;

import io.starling.node.command.Misrouted;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.observe.WaitQueues;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.reply.ReplySize;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One blocking command at its client's node. A first pass goes through its {@link Parts} in order;
 * after that a part is tried when it is woken. A pop first looks at the parts before that one, and
 * goes to the first that has data: what one transaction pushed to several keys is taken in their
 * order. The first pass does the same when a {@link Guard} stops an attempt.
 *
 * <p>At most one {@link Attempt} is in flight, and the command never ends while one is. So whatever
 * an attempt takes is in the reply, unless that reply is UNKNOWN.
 */
public final class BlockedCommand {
  /** How long a look at earlier keys may delay the first pass, or a timeout. */
  private static final Duration LOOK_BACK_MAX = LocalWaits.RENEWAL.multipliedBy(2);

  private static final int LOST_ATTEMPTS_MAX = 8;
  private static final long NEVER = Long.MAX_VALUE;

  /** The connection and the node. */
  public interface Driver {
    /** Monotonic, from 0 at the start of the command. */
    long elapsedNanos();

    AttemptId nextAttempt();

    /** Of the client's node. */
    int featureLevel();

    int database();

    /** Sends a request to a primary; the one reply may come before this returns. */
    void submit(int segment, List<byte[]> arguments, Consumer<Reply> reply);

    /** Runs a blocking command as a transaction, in which it does not wait. */
    void runAcrossSegments(List<byte[]> arguments, Consumer<Reply> reply);

    /** Calls {@link #advance} at this elapsed time, in place of any earlier such order. */
    void setTimer(long elapsedNanos);

    /** The first pass found nothing. */
    void blocked();

    /** Called once. */
    void finished(Reply reply);
  }

  private final BlockingCall call;
  private final LocalWaits waits;
  private final Driver driver;
  private final Parts parts;

  /** Stream names and entries in turn: the first pass of a stream read covers all parts. */
  private final List<Reply> gathered = new ArrayList<>();

  private long gatheredBytes;
  private long deadlineNanos = NEVER;

  /** The deadline, or the end of the grace that {@link #timeOutOfLines} has given. */
  private long endNanos = NEVER;

  private long timerNanos = NEVER;
  private @Nullable Reply ending;
  private @Nullable Attempt attempt;

  /** The part at which the first pass stands while it looks at the earlier ones again. */
  private @Nullable Part deferred;

  private long deferredUntilNanos;

  /** Attempts in a row that were answered UNKNOWN. */
  private int lostAttempts;

  private boolean blocked;
  private boolean abandoned;
  private boolean finished;

  /** Nothing happens before the first {@link #advance}. */
  public BlockedCommand(BlockingCall call, LocalWaits waits, Driver driver) {
    this.call = call;
    this.waits = waits;
    this.driver = driver;
    this.parts = new Parts(this, call, waits, driver);
  }

  /**
   * Whether the connection's earlier requests must be answered before the command is created. The
   * requests of a shared line are not ordered behind them.
   */
  public static boolean startsAlone(BlockingCall call) {
    return Parts.mayShare(call);
  }

  /** Ends the wait with this reply, unless the first pass or the attempt in flight finds data. */
  public void interrupt(Reply reply) {
    if (ending == null) {
      ending = reply;
    }
    changed();
  }

  /** The client is gone: no further attempt is made. */
  public void abandon() {
    parts.endFirstPass();
    deferred = null;
    abandoned = true;
    interrupt(Reply.NIL_ARRAY);
  }

  /** Does what is due. */
  public void advance() {
    timerNanos = NEVER;
    changed();
  }

  private void changed() {
    waits.advanceSoon(this);
    waits.run();
  }

  /** Whether its attempt has been in flight for so long that others should not wait for it. */
  boolean isStalled() {
    return attempt != null
        && driver.elapsedNanos() - attempt.sentNanos() > LocalWaits.RENEWAL.toNanos();
  }

  /** Only {@link LocalWaits#run} calls this. */
  void proceed() {
    boolean progress = true;
    while (progress && !finished) {
      progress = attempt == null ? step() : follow(attempt);
    }
    long next = finished ? NEVER : dueNanos();
    if (next != NEVER && next != timerNanos) {
      timerNanos = next;
      driver.setTimer(next);
    }
  }

  private long dueNanos() {
    if (attempt != null) {
      return attempt.dueNanos();
    }
    if (deferred != null) {
      return Math.min(deferredUntilNanos, parts.pollAtNanos());
    }
    return blocked ? Math.min(endNanos, parts.pollAtNanos()) : NEVER;
  }

  private boolean step() {
    if (parts.areTooMany()) {
      finish(
          Reply.failure(
              ErrorCode.ERR,
              "a blocking command takes at most "
                  + Parts.COUNT_MAX
                  + " keys of different segments"));
    } else if (deferred != null) {
      boolean looksBack = ending == null && driver.elapsedNanos() < deferredUntilNanos;
      if (!looksBack) {
        deferred.guardWith(Guard.NONE);
      }
      return attempt(looksBack ? parts.nextToAttempt() : deferred);
    } else if (parts.isInFirstPass() && gatheredBytes < Limits.REPLY_BYTES_MAX) {
      return attempt(parts.continueFirstPass()) || !parts.isInFirstPass();
    } else if (!gathered.isEmpty()) {
      finish(new Reply.Aggregate(Reply.Aggregate.Kind.NESTED_MAP, gathered));
    } else if (!call.mayBlock() || (!parts.areShared() && overdueNanos() >= 0)) {
      finish(Reply.NIL_ARRAY);
    } else if (ending != null) {
      finish(ending);
    } else if (!blocked) {
      blocked = true;
      driver.blocked();
    } else if (parts.areShared() && overdueNanos() >= 0) {
      return timeOutOfLines();
    } else {
      endNanos = deadlineNanos;
      return attempt(parts.nextToAttempt());
    }
    return true;
  }

  private long overdueNanos() {
    return deadlineNanos == NEVER ? -1 : driver.elapsedNanos() - deadlineNanos;
  }

  /**
   * The first in many lines is often the next to time out. If it left when woken, the next would
   * begin its look at the earlier keys anew, and with many waiters none might ever finish one.
   */
  private boolean timeOutOfLines() {
    long overdue = overdueNanos();
    boolean patient = overdue < WaitQueues.TURN.toNanos();
    boolean mayLookBack = overdue < LOOK_BACK_MAX.toNanos();
    if (parts.mayTimeOut(patient) && !(mayLookBack && parts.anyIsWoken())) {
      finish(Reply.NIL_ARRAY);
      return true;
    }
    endNanos =
        mayLookBack ? deadlineNanos + (patient ? WaitQueues.TURN : LOOK_BACK_MAX).toNanos() : NEVER;
    return attempt(parts.nextToAttempt());
  }

  private boolean attempt(@Nullable Part part) {
    if (part == null) {
      return false;
    }
    deferred = part.equals(deferred) ? null : deferred;
    attempt = new Attempt(call, driver, part, this::changed);
    attempt.send();
    return true;
  }

  private boolean follow(Attempt sent) {
    if (ending != null) {
      sent.hurry();
    }
    sent.recallIfDue();
    Reply outcome = sent.outcome();
    if (outcome == null) {
      return false;
    }
    attempt = null;
    Reply unknown = sent.unknown();
    lostAttempts = unknown == null ? 0 : lostAttempts + 1;
    if (unknown != null && lostAttempts >= LOST_ATTEMPTS_MAX && outcome.equals(Attempt.TRY_AGAIN)) {
      finish(unknown);
    } else {
      attempted(sent, outcome);
    }
    return true;
  }

  private void attempted(Attempt sent, Reply reply) {
    Part part = sent.part();
    WaitRequest.Blocked nothing = WaitRequest.Blocked.from(reply);
    if (nothing != null) {
      parts.blocked(part, nothing.next());
      if (nothing.timeoutMillis() > 0) {
        deadlineNanos = TimeUnit.MILLISECONDS.toNanos(nothing.timeoutMillis());
      }
    } else if (reply.equals(Guard.LOOK_BACK)) {
      part.guardWith(Guard.NONE);
      if (!abandoned) {
        defer(part);
      }
    } else if (reply.equals(Misrouted.KEY_MOVED)) {
      if (!abandoned) {
        parts.regroup(part);
      }
    } else if (reply.equals(Attempt.TRY_AGAIN)) {
      tryAgain(part);
    } else if (reply instanceof Reply.Failure failure) {
      failed(part, failure);
    } else if (blocked || !call.readsStreams()) {
      if (!sent.ranAsTransaction()) {
        part.served();
      }
      finish(reply);
    } else if (reply instanceof Reply.Aggregate streams) {
      gathered.addAll(streams.items());
      gatheredBytes += ReplySize.of(reply);
      if (sent.ranAsTransaction()) {
        parts.endFirstPass();
      }
    }
  }

  private void tryAgain(Part part) {
    if (part.isWaiting()) {
      part.tryAgain();
    } else if (ending == null) {
      defer(part);
    } else {
      parts.endFirstPass();
    }
  }

  private void defer(Part part) {
    deferred = part;
    deferredUntilNanos = driver.elapsedNanos() + LOOK_BACK_MAX.toNanos();
    part.wake();
  }

  private void failed(Part part, Reply.Failure failure) {
    // Entries that a group has already delivered must reach the client.
    boolean delivered = call.readsAsGroup() && !gathered.isEmpty();
    // Nil would claim that a key was empty which nobody has been able to look at.
    long overdue = overdueNanos();
    boolean cannotTimeOut =
        part.skipsLine()
            && part.hasFailedBefore()
            && (overdue >= LOOK_BACK_MAX.toNanos()
                || (overdue >= 0 && part.registration().isUnavailable()));
    if (part.isWaiting() && Finding.isTransient(failure) && !cannotTimeOut) {
      part.retrySoon();
    } else if (!delivered || failure.code() == ErrorCode.UNKNOWN) {
      finish(failure);
    }
  }

  private void finish(Reply reply) {
    finished = true;
    parts.close();
    driver.finished(reply);
  }
}
