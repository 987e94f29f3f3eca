package io.starling.node.command.blocking;

import io.starling.node.command.Access;
import io.starling.node.command.ForeignKey;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.observe.WaiterId;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.reply.ReplySize;
import io.starling.storage.entry.ValueType;
import io.starling.storage.id.FeatureLevel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * One blocking command at its client's node. Its keys are cut into parts, one for each run of keys
 * in the same segment. A first pass tries the parts in order; after that a part is tried when it is
 * woken, or when its renewal finds data. A pop first has the parts before that one renewed, and
 * goes to the first that has data: what one transaction pushed to several keys is taken in their
 * order. The first pass does the same when a {@link Guard} stops an attempt.
 *
 * <p>At most one attempt is in flight, and the command never ends while one is. So whatever an
 * attempt takes is in the reply, unless that reply is UNKNOWN. A pop that is answered UNKNOWN stays
 * in flight while its {@linkplain Receipts receipt} is asked for.
 */
public final class BlockedCommand {
  /** A command uses this many waiter numbers, from a multiple of it. */
  public static final int PARTS_MAX = 1024;

  public static final Duration RENEWAL = Duration.ofSeconds(1);
  private static final Duration RETRY = Duration.ofMillis(100);
  private static final Duration TURN_POLL = Duration.ofMillis(2);

  /**
   * How long a woken pop waits for its turn at an earlier key. Two waiters that name their keys in
   * opposite orders would otherwise wait for each other.
   */
  private static final Duration TURN_WAIT_MAX = Duration.ofMillis(25);

  /** How long the first pass looks back before it takes what it has found. */
  private static final Duration LOOK_BACK_MAX = RENEWAL.multipliedBy(2);

  private static final int LOST_ATTEMPTS_MAX = 8;
  private static final long NEVER = Long.MAX_VALUE;

  /** The connection and the node. */
  public interface Driver {
    /** Monotonic, from 0 at the start of the command. */
    long elapsedNanos();

    AttemptId nextAttempt();

    /** Of the client's node. */
    int featureLevel();

    /** Sends a request to a primary; the one reply may come before this returns. */
    void submit(int segment, List<byte[]> arguments, Consumer<Reply> reply);

    /** Runs the command as a transaction, in which it does not wait. */
    void runAcrossSegments(Consumer<Reply> reply);

    /** Calls {@link #advance} at this elapsed time, in place of any earlier such order. */
    void setTimer(long elapsedNanos);

    /** The first pass found nothing. */
    void blocked();

    /** Called once. */
    void finished(Reply reply);
  }

  private static final class Part {
    private final int segment;
    private WaitRequest request;
    private Guard guard = Guard.NONE;
    private boolean registered;
    private boolean woken;
    private boolean renewing;
    private long renewAtNanos = NEVER;

    /** The count of wake-ups when it was last woken. */
    private long wokenAt;

    /** The same count when the latest renewal was sent, and the latest that found nothing. */
    private long askedAt;

    private long emptyAt;

    /** When the first of the renewals was sent that have all failed since. */
    private long failingSinceNanos = NEVER;

    /** Later parts do not wait for it. */
    private boolean unavailable;

    Part(int segment, WaitRequest request) {
      this.segment = segment;
      this.request = request;
    }
  }

  /** An attempt that was answered UNKNOWN, and until when a missing receipt means something. */
  private record Doubt(Part part, Reply unknown, long untilNanos) {}

  private final BlockingCall call;
  private final Driver driver;
  private final List<Part> parts = new ArrayList<>();

  /** Stream names and entries in turn: the first pass of a stream read covers all parts. */
  private final List<Reply> gathered = new ArrayList<>();

  private long gatheredBytes;
  private int tried;
  private long wakeUps;
  private long wokenNanos;
  private long deadlineNanos = NEVER;
  private @Nullable Reply ending;
  private @Nullable Doubt doubt;

  /** The part at which the first pass stands while it looks at the earlier ones again. */
  private @Nullable Part deferred;

  private long deferredUntilNanos;
  private long recallAtNanos = NEVER;

  /** Attempts in a row that were answered UNKNOWN. */
  private int lostAttempts;

  private boolean attempting;
  private boolean blocked;
  private boolean abandoned;
  private boolean finished;
  private boolean advancing;

  /** Nothing happens before the first {@link #advance}. */
  public BlockedCommand(
      BlockingCall call, WaiterId first, ToIntFunction<byte[]> segmentOfKey, Driver driver) {
    this.call = call;
    this.driver = driver;
    int[] segments = call.keys().stream().mapToInt(segmentOfKey).toArray();
    List<Integer> run = new ArrayList<>();
    for (int i = 0; i < segments.length && parts.size() <= PARTS_MAX; i++) {
      run.add(i);
      if (i + 1 == segments.length || segments[i + 1] != segments[i]) {
        WaiterId waiter = new WaiterId(first.node(), first.number() + parts.size());
        parts.add(
            new Part(
                segments[i],
                new WaitRequest(
                    waiter, AttemptId.NONE, 0, ValueType.STRING, call.narrowedTo(run))));
        run.clear();
      }
    }
  }

  /** A primary has woken one of its waiter numbers. */
  public void wake(long number) {
    int index = Math.floorMod(number, PARTS_MAX);
    if (index < parts.size()) {
      markWoken(parts.get(index));
      advance();
    }
  }

  private void markWoken(Part part) {
    part.woken = true;
    part.wokenAt = ++wakeUps;
    wokenNanos = driver.elapsedNanos();
  }

  /** These segments have a new epoch, whose primary knows no waiters. */
  public void epochChanged(IntPredicate segments) {
    for (Part part : parts) {
      if (segments.test(part.segment)) {
        part.renewAtNanos = 0;
      }
    }
    advance();
  }

  /** Ends the wait with this reply, unless the first pass or the attempt in flight finds data. */
  public void interrupt(Reply reply) {
    if (ending == null) {
      ending = reply;
    }
    advance();
  }

  /** The client is gone: no further attempt is made. */
  public void abandon() {
    tried = parts.size();
    deferred = null;
    abandoned = true;
    interrupt(Reply.NIL_ARRAY);
  }

  /** Does what is due. */
  public void advance() {
    if (advancing) {
      return;
    }
    advancing = true;
    try {
      boolean progress = true;
      while (progress && !finished) {
        progress = (!attempting && step()) || recall() || renewOne();
      }
    } finally {
      advancing = false;
    }
    if ((blocked || doubt != null || deferred != null) && !finished) {
      setTimer();
    }
  }

  private boolean step() {
    if (parts.size() > PARTS_MAX) {
      finish(
          Reply.failure(
              ErrorCode.ERR,
              "a blocking command takes at most " + PARTS_MAX + " keys of different segments"));
    } else if (deferred != null) {
      if (ending == null && driver.elapsedNanos() < deferredUntilNanos) {
        return attemptFirstWoken();
      }
      deferred.guard = Guard.NONE;
      attempt(deferred);
    } else if (tried < parts.size() && gatheredBytes < Limits.REPLY_BYTES_MAX) {
      Part next = parts.get(tried);
      next.guard = guardAfter(parts.subList(0, tried++), next);
      attempt(next);
    } else if (!gathered.isEmpty()) {
      finish(new Reply.Aggregate(Reply.Aggregate.Kind.NESTED_MAP, gathered));
    } else if (!call.mayBlock() || driver.elapsedNanos() >= deadlineNanos) {
      finish(Reply.NIL_ARRAY);
    } else if (ending != null) {
      finish(ending);
    } else if (!blocked) {
      blocked = true;
      driver.blocked();
    } else {
      return attemptFirstWoken();
    }
    return true;
  }

  private Guard guardAfter(List<Part> earlier, Part next) {
    if (earlier.isEmpty() || call.readsStreams() || driver.featureLevel() < FeatureLevel.ELASTIC) {
      return Guard.NONE;
    }
    // A transaction within one segment does not show in the quiet time.
    boolean sharesSegment = earlier.stream().anyMatch(part -> part.segment == next.segment);
    return sharesSegment ? Guard.ALWAYS : Guard.RECENT_TRANSACTION;
  }

  /** Has the parts before it renewed, unless they were found empty since it was woken. */
  private boolean attemptFirstWoken() {
    Part woken = parts.stream().filter(part -> part.woken).findFirst().orElse(null);
    if (woken == null) {
      return false;
    }
    boolean isFirst = true;
    for (Part earlier : parts.subList(0, call.readsStreams() ? 0 : parts.indexOf(woken))) {
      isFirst &= earlier.unavailable || earlier.emptyAt >= woken.wokenAt;
      if (earlier.askedAt < woken.wokenAt) {
        earlier.renewAtNanos = 0;
      }
    }
    if (isFirst) {
      attempt(woken);
    }
    return isFirst;
  }

  private void attempt(Part part) {
    attempting = true;
    deferred = part == deferred ? null : deferred;
    part.woken = false;
    part.request = part.request.withAttempt(driver.nextAttempt(), part.guard);
    long sentNanos = driver.elapsedNanos();
    part.renewAtNanos = sentNanos + RENEWAL.toNanos();
    driver.submit(
        part.segment,
        part.request.encode(Access.of(call.command()).nameOf(WaitRequest.ATTEMPT)),
        reply -> {
          if (ForeignKey.is(reply)) {
            driver.runAcrossSegments(result -> moved(part, result));
            return;
          }
          if (call.leavesReceipt() && isUnknown(reply)) {
            lostAttempts++;
            doubt = new Doubt(part, reply, sentNanos + Receipts.RECALL_WINDOW.toNanos());
            recallAtNanos = 0;
          } else {
            lostAttempts = 0;
            attempting = false;
            attempted(part, reply);
          }
          advance();
        });
  }

  private boolean recall() {
    Doubt asked = doubt;
    if (asked == null || driver.elapsedNanos() < recallAtNanos) {
      return false;
    }
    recallAtNanos = NEVER;
    driver.submit(
        asked.part.segment,
        asked.part.request.encode(WaitRequest.RECALL),
        reply -> {
          recalled(asked, reply);
          advance();
        });
    return true;
  }

  private void recalled(Doubt asked, Reply reply) {
    boolean inTime = driver.elapsedNanos() < asked.untilNanos;
    if (reply instanceof Reply.Failure failure) {
      if (inTime && ending == null && (isTransient(failure) || isUnknown(failure))) {
        recallAtNanos = driver.elapsedNanos() + RETRY.toNanos();
      } else {
        finish(asked.unknown);
      }
    } else if (!reply.equals(Receipts.TOOK_NOTHING)) {
      finish(reply);
    } else if (inTime && lostAttempts < LOST_ATTEMPTS_MAX) {
      doubt = null;
      attempting = false;
      tryAgain(asked.part);
    } else {
      finish(asked.unknown);
    }
  }

  private static boolean isUnknown(Reply reply) {
    return reply instanceof Reply.Failure failure && failure.code() == ErrorCode.UNKNOWN;
  }

  /** A move found an element for a list in another segment. The waiter has kept its turn so far. */
  private void moved(Part part, Reply reply) {
    attempting = false;
    if (reply instanceof Reply.Failure failure) {
      failed(part, failure);
    } else if (!reply.equals(Reply.NIL)) {
      finish(reply);
    } else {
      tryAgain(part);
    }
    advance();
  }

  private void tryAgain(Part part) {
    if (part.registered) {
      markWoken(part);
    } else if (ending == null) {
      defer(part);
    }
  }

  private void defer(Part part) {
    deferred = part;
    deferredUntilNanos = driver.elapsedNanos() + LOOK_BACK_MAX.toNanos();
    markWoken(part);
  }

  private void attempted(Part part, Reply reply) {
    WaitRequest.Blocked nothing = WaitRequest.Blocked.from(reply);
    if (nothing != null) {
      part.request = nothing.next();
      part.registered = true;
      // It may have lost its turn, so only a renewal can show that it is empty.
      part.askedAt = 0;
      if (nothing.timeoutMillis() > 0) {
        deadlineNanos = TimeUnit.MILLISECONDS.toNanos(nothing.timeoutMillis());
      }
    } else if (reply.equals(Guard.LOOK_BACK)) {
      part.guard = Guard.NONE;
      if (!abandoned) {
        defer(part);
      }
    } else if (reply instanceof Reply.Failure failure) {
      failed(part, failure);
    } else if (blocked || !call.readsStreams()) {
      // A renewal that is still under way may register it again.
      part.registered = part.renewing;
      finish(reply);
    } else if (reply instanceof Reply.Aggregate streams) {
      gathered.addAll(streams.items());
      gatheredBytes += ReplySize.of(reply);
    }
  }

  private void failed(Part part, Reply.Failure failure) {
    // Entries that a group has already delivered must reach the client.
    boolean delivered = call.readsAsGroup() && !gathered.isEmpty();
    if (part.registered && isTransient(failure)) {
      retrySoon(part);
    } else if (!delivered || failure.code() == ErrorCode.UNKNOWN) {
      finish(failure);
    }
  }

  /** Whether nothing was applied and the segment may serve again soon. */
  private static boolean isTransient(Reply.Failure failure) {
    return failure.code() == ErrorCode.TRYAGAIN
        || failure.code() == ErrorCode.CLUSTERDOWN
        || failure.code() == ErrorCode.BUSY;
  }

  private void retrySoon(Part part) {
    part.renewAtNanos = driver.elapsedNanos() + RETRY.toNanos();
  }

  private boolean renewOne() {
    long now = driver.elapsedNanos();
    for (Part part : parts) {
      if (part.registered && !part.renewing && now >= part.renewAtNanos) {
        part.renewing = true;
        part.askedAt = wakeUps;
        part.failingSinceNanos = Math.min(part.failingSinceNanos, now);
        part.renewAtNanos = now + RENEWAL.toNanos();
        driver.submit(
            part.segment, part.request.encode(WaitRequest.RENEW), reply -> renewed(part, reply));
        return true;
      }
    }
    return false;
  }

  private void renewed(Part part, Reply reply) {
    part.renewing = false;
    boolean failed = reply instanceof Reply.Failure failure && isTransient(failure);
    part.unavailable =
        failed && driver.elapsedNanos() - part.failingSinceNanos >= RENEWAL.toNanos();
    part.failingSinceNanos = failed ? part.failingSinceNanos : NEVER;
    if (failed) {
      retrySoon(part);
    } else if (reply.equals(WaitRequest.AWAITS_TURN) && mayAwaitTurn()) {
      part.renewAtNanos = driver.elapsedNanos() + TURN_POLL.toNanos();
    } else if (reply.equals(WaitRequest.AWAITS_TURN) || reply.equals(Reply.flag(false))) {
      part.emptyAt = part.askedAt;
    } else if (!part.woken) {
      // A lasting error is left to the attempt to report.
      markWoken(part);
    }
    advance();
  }

  private boolean mayAwaitTurn() {
    return wakeUps > 0 && driver.elapsedNanos() - wokenNanos < TURN_WAIT_MAX.toNanos();
  }

  private void setTimer() {
    long endNanos = deferred == null ? deadlineNanos : deferredUntilNanos;
    long next = attempting ? recallAtNanos : endNanos;
    for (Part part : parts) {
      next = Math.min(next, part.renewing || !part.registered ? NEVER : part.renewAtNanos);
    }
    if (next != NEVER) {
      driver.setTimer(next);
    }
  }

  private void finish(Reply reply) {
    finished = true;
    for (Part part : parts) {
      if (part.registered) {
        driver.submit(part.segment, part.request.encode(WaitRequest.CANCEL), ignored -> {});
      }
    }
    driver.finished(reply);
  }
}
