package io.starling.node.transaction.driver;

import io.starling.node.command.Misrouted;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.LargeLock;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.transaction.StepStatus;
import io.starling.node.transaction.Steps;
import io.starling.node.transaction.Transaction;
import io.starling.node.transaction.TransactionRunner;
import io.starling.node.transaction.evaluation.ReadSet;
import io.starling.node.transaction.evaluation.SegmentReads;
import io.starling.node.transaction.proto.TransactionProto.Lock;
import io.starling.node.transaction.proto.TransactionProto.Locked;
import io.starling.storage.id.KnownLayout;
import io.starling.storage.id.SegmentLayout;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Takes the locks that a request needs, and starts again if they are lost.
 *
 * <p>Locks are tried in all segments at once. After a conflict it gives up those in that segment
 * and above, and queues there. It thus waits only above all segments that it holds, so no wait is
 * circular.
 *
 * <p>Under steady traffic, whole segments would be won one at a time, with the lower ones closed to
 * all commands meanwhile. So a run that needs them first gives up all its locks, raises barriers
 * that keep new transactions out, and waits for the running ones.
 */
abstract class LockingRun {
  static final int HOLD_MILLIS = 1_000;

  /** Later attempts hold their locks longer, so that they can commit on slow disks. */
  private static final int HOLD_FACTOR_MAX = 3;

  /** With less time left, a run passes barriers, so that they cannot make it fail. */
  private static final long YIELD_NANOS_MIN = TransactionDriver.DEADLINE.toNanos() / 2;

  /** The longest extension of the deadline for the time in queues that advance. */
  private static final Duration QUEUED_MAX = Duration.ofSeconds(25);

  private final RunHost driver;
  private final Transaction transaction;
  private final TransactionRunner.Listener listener;
  private final long startedNanos;
  private final ReadSet reads;
  private StepSender sender;
  private @Nullable SegmentBarriers barriers;
  private int holdFactor = 1;
  private int conflicts;

  /** Spent in rounds that met a large request or waited for one. It extends the deadline. */
  private long blockedNanos;

  /** Spent in waits that got their locks, or whose queue was advancing when they ended. */
  private long queuedNanos;

  private boolean awaitsLarge;
  private long reservedBytes;
  private boolean retried;
  private boolean finished;

  LockingRun(RunHost driver, Transaction transaction, TransactionRunner.Listener listener) {
    this(driver, driver.services().layouts().get(), transaction, listener);
  }

  LockingRun(
      RunHost driver,
      SegmentLayout layout,
      Transaction transaction,
      TransactionRunner.Listener listener) {
    this.driver = driver;
    this.reads = new ReadSet(layout);
    this.transaction = transaction.under(layout);
    this.listener = listener;
    this.startedNanos = driver.nanos();
    this.sender = driver.newAttempt(transaction.level());
  }

  abstract void start();

  /** A new run of the same request, by the node's latest layout. */
  abstract LockingRun again(TransactionRunner.Listener listener);

  /** All that the read set needs is locked and read. */
  abstract void locked();

  /** What to ask of a segment next. */
  Lock.Builder request(int segment) {
    return reads.of(segment).request();
  }

  /** No lock is requested later than this after the start. */
  Duration deadline() {
    return TransactionDriver.DEADLINE;
  }

  /** The deadline has passed. */
  void timedOut() {
    driver.counters().timeouts().increment();
    abort(
        Reply.failure(
            ErrorCode.TRYAGAIN,
            "the transaction could not lock and read its keys within "
                + deadline().toSeconds()
                + " seconds; nothing was changed"));
  }

  /** Whether it has neither queued behind a small request nor lost an attempt. */
  final boolean wasUnhindered() {
    return conflicts == 0 && !retried;
  }

  /** Those of some segments that are asked next: all, or the lowest. */
  List<Integer> nextSegments(List<Integer> incomplete) {
    return incomplete;
  }

  /** Called after each round of reads. If they take too much memory, it ends the attempt. */
  boolean holdsReads() {
    if (reads.bytes() > ReadSet.BYTES_MAX) {
      abort(
          Reply.failure(
              ErrorCode.ERR,
              "a transaction across segments can read at most "
                  + ReadSet.BYTES_MAX
                  + " bytes; nothing was changed"));
      return false;
    }
    if (!reserve(reads.bytes())) {
      failed(TransactionDriver.OUT_OF_MEMORY);
      return false;
    }
    return true;
  }

  /** Whether it may keep lower segments while it waits for a large request. */
  boolean isLarge() {
    return false;
  }

  /** How long a step keeps the locks. */
  int holdMillis() {
    return holdFactor * HOLD_MILLIS;
  }

  /** Whether a conflict in this segment calls for barriers. */
  boolean needsBarrier(int segment) {
    return reads.of(segment).wantsWhole();
  }

  final RunHost driver() {
    return driver;
  }

  final Transaction transaction() {
    return transaction;
  }

  /** How often it has had to queue. */
  final int conflicts() {
    return conflicts;
  }

  final ReadSet reads() {
    return reads;
  }

  final StepSender sender() {
    return sender;
  }

  /** Fetches what is missing, or calls {@link #locked}. */
  final void advance() {
    List<Integer> incomplete = reads.incomplete();
    if (incomplete.isEmpty()) {
      locked();
    } else {
      lock(nextSegments(incomplete), /* wait= */ false);
    }
  }

  private void lock(List<Integer> segments, boolean wait) {
    long sentNanos = driver.nanos();
    long extendedNanos = blockedNanos + Math.min(queuedNanos, QUEUED_MAX.toNanos());
    long leftNanos = deadline().toNanos() + extendedNanos - (sentNanos - startedNanos);
    if (leftNanos <= 0) {
      timedOut();
      return;
    }
    boolean yields = barriers == null && !reads.holdsLocks() && leftNanos >= YIELD_NANOS_MIN;
    int waitedMillis =
        wait ? Math.clamp((sentNanos - startedNanos) / 1_000_000, 0, Integer.MAX_VALUE) : 0;
    List<SegmentRequest> requests = new ArrayList<>();
    for (int segment : segments) {
      SegmentReads known = reads.of(segment);
      Lock.Builder lock =
          request(segment)
              .setWait(wait)
              .setYields(yields)
              .setWaitedMillis(waitedMillis)
              .setHoldMillis(holdMillis())
              .setLayoutVersion(reads.layout().version());
      if (known.grant() == 0) {
        lock.setWatch(transaction.watches().getOrDefault(segment, ""));
      }
      requests.add(sender.read(segment, sender.step(known.grant()).setLock(lock)));
    }
    sender.sendAll(
        requests, replies -> driver.execute(this, () -> answered(replies, sentNanos, wait)));
  }

  private void answered(SortedMap<Integer, Reply> replies, long sentNanos, boolean waited) {
    List<Integer> contended = new ArrayList<>();
    List<Integer> heldByLarge = new ArrayList<>();
    for (Map.Entry<Integer, Reply> each : replies.entrySet()) {
      if (each.getValue() instanceof Reply.Bulk(byte[] bytes)) {
        Locked locked = Steps.parse(Locked.parser(), bytes);
        if (locked.getWatchBroken()) {
          abort(Reply.NIL_ARRAY);
          return;
        }
        reads.of(each.getKey()).add(locked);
      } else if (StepStatus.CONFLICT.is(each.getValue())) {
        contended.add(each.getKey());
      } else if (LargeLock.is(each.getValue())) {
        heldByLarge.add(each.getKey());
      } else if (Misrouted.isStale(each.getValue())) {
        // Transfers go up the slots, so the last segment to refuse has the latest layout.
        reroute(
            replies.reversed().entrySet().stream()
                .filter(other -> Misrouted.isStale(other.getValue()))
                .findFirst()
                .orElse(each)
                .getKey());
        return;
      } else {
        failed(each.getValue());
        return;
      }
    }
    reads.limitGuesses();
    if (!holdsReads()) {
      return;
    }
    if (awaitsLarge || !heldByLarge.isEmpty()) {
      blockedNanos += driver.nanos() - sentNanos;
    } else if (waited) {
      queuedNanos += driver.nanos() - sentNanos;
    }
    awaitsLarge = !heldByLarge.isEmpty();
    if (awaitsLarge) {
      awaitLarge(heldByLarge.getFirst());
    } else if (contended.isEmpty()) {
      advance();
    } else {
      queueAt(contended.getFirst());
    }
  }

  /** Each new run needs a later layout, which bounds their number. */
  private void reroute(int refusing) {
    KnownLayout known = driver.services().layouts();
    Runnable startAgain =
        () -> {
          if (known.get().version() == reads.layout().version()) {
            failed(Misrouted.STALE);
          } else {
            LockingRun next = again(abandon());
            driver.execute(next, next::start);
          }
        };
    sender.router().refreshLayout(refusing, known, reply -> driver.execute(this, startAgain));
  }

  /** The wait may be long, so it must close nothing else. */
  void awaitLarge(int segment) {
    if (blockedNanos > driver.services().limits().lockTimeout().toNanos()) {
      driver.counters().timeouts().increment();
      abort(LargeLock.TIMED_OUT);
      return;
    }
    driver.counters().waits().increment();
    releaseFrom(isLarge() ? segment : 0);
    removeBarriers();
    lock(List.of(segment), /* wait= */ true);
  }

  void queueAt(int contended) {
    driver.counters().waits().increment();
    conflicts++;
    if (needsBarrier(contended) && (barriers == null || !barriers.covers(contended))) {
      releaseFrom(0);
      advanceBehindBarriers();
    } else {
      releaseFrom(contended);
      lock(List.of(contended), /* wait= */ true);
    }
  }

  private void releaseFrom(int first) {
    for (int segment : reads.segments()) {
      long grant = reads.of(segment).grant();
      if (segment >= first && grant != 0) {
        sender.release(segment, grant);
        reads.unlocked(segment);
      }
    }
  }

  /**
   * The run must hold no locks. The first barriers of an attempt cover the whole segments that it
   * needs. If a scan outgrows them, the second cover all.
   */
  final void advanceBehindBarriers() {
    List<Integer> segments =
        barriers == null
            ? reads.segments().stream().filter(this::needsBarrier).toList()
            : IntStream.range(0, reads.layout().segmentCount()).boxed().toList();
    if (barriers == null) {
      barriers = new SegmentBarriers(driver);
    }
    barriers.raise(
        segments,
        reply ->
            driver.execute(
                this, reply instanceof Reply.Failure ? () -> failed(reply) : this::advance));
  }

  final void removeBarriers() {
    if (barriers != null) {
      barriers.remove();
      barriers = null;
    }
  }

  /** Sets the memory that this run holds; false if its event loop is over the limit then. */
  final boolean reserve(long bytes) {
    long more = bytes - reservedBytes;
    reservedBytes = bytes;
    return driver.reserve(more);
  }

  /** The attempt has applied nothing. Another one follows unless the cause would last. */
  void failed(Reply cause) {
    if (cause instanceof Reply.Failure failure && !isTransient(failure.code())) {
      abort(cause);
      return;
    }
    releaseAll();
    reads.segments().forEach(reads::unlocked);
    removeBarriers();
    reserve(0);
    if (StepStatus.LOST.is(cause)) {
      holdFactor = Math.min(HOLD_FACTOR_MAX, holdFactor + 1);
    }
    retried = true;
    sender = driver.newAttempt(transaction.level());
    driver.counters().retries().increment();
    driver.executeAtNextTick(this, this::advance);
  }

  private static boolean isTransient(ErrorCode code) {
    return code == ErrorCode.TRYAGAIN || code == ErrorCode.UNKNOWN || code == ErrorCode.BUSY;
  }

  final void abort(Reply reply) {
    releaseAll();
    if (end()) {
      gaveUp(reply, listener);
    }
  }

  /** Ends the run without a reply, because another one takes over. */
  final TransactionRunner.Listener abandon() {
    releaseAll();
    end();
    return listener;
  }

  /** Tells the listener the time of the evaluation that has just ended. */
  final void reportTime() {
    long nanos = driver.services().evaluationNanos();
    if (nanos > 0 && !finished) {
      listener.took(nanos);
    }
  }

  final boolean isFinished() {
    return finished;
  }

  /** The run has ended before its commit. */
  void gaveUp(Reply reply, TransactionRunner.Listener waiting) {
    waiting.finished(reply, reads.segmentsOfKeys());
  }

  private void releaseAll() {
    reads.segments().forEach(segment -> sender.release(segment, 0));
  }

  final void finish(Reply reply) {
    if (end()) {
      listener.finished(reply, reads.segmentsOfKeys());
    }
  }

  /** False if the run has ended before. */
  private boolean end() {
    if (finished) {
      return false;
    }
    finished = true;
    removeBarriers();
    reserve(0);
    return true;
  }
}
