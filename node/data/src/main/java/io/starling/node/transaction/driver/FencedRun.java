package io.starling.node.transaction.driver;

import io.starling.node.command.ClientContext;
import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.Levels.WriteLevel;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.transaction.StepStatus;
import io.starling.node.transaction.Steps;
import io.starling.node.transaction.Transaction;
import io.starling.node.transaction.TransactionRunner;
import io.starling.node.transaction.proto.TransactionProto.Lock;
import io.starling.node.transaction.proto.TransactionProto.Release;
import io.starling.node.transaction.proto.TransactionProto.Step;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Carries out {@link TransactionRunner#fenced}: fences the keys, runs the read, and confirms that
 * every fence has lasted.
 */
final class FencedRun extends LockingRun {
  /** A segment's share of the keys above this size fences the whole segment. */
  private static final int KEYS_BYTES_MAX = 16 << 10;

  /** Longer than a transaction's, because a plain read should not fail for lack of locks. */
  private static final Duration DEADLINE = Duration.ofSeconds(30);

  private static final long RENEWAL_NANOS = Duration.ofMillis(HOLD_MILLIS / 4).toNanos();

  private final SortedMap<Integer, Lock.Builder> fences = new TreeMap<>();
  private final List<DatabaseKey> keys;
  private final TransactionRunner.Read read;

  /** The attempt whose read is running. */
  private @Nullable StepSender reading;

  FencedRun(
      RunHost driver,
      List<DatabaseKey> keys,
      TransactionRunner.Read read,
      TransactionRunner.Listener listener) {
    super(driver, new Transaction(List.of(), ClientContext.DEFAULT, WriteLevel.QUORUM), listener);
    this.read = read;
    this.keys = keys;
    SortedMap<Integer, Integer> bytes = new TreeMap<>();
    for (DatabaseKey key : keys) {
      int segment = reads().layout().segmentOfKey(key.key().bytes());
      Lock.Builder fence = fences.computeIfAbsent(segment, _ -> Lock.newBuilder().setFence(true));
      if (bytes.merge(segment, key.key().length() + Long.BYTES, Integer::sum) > KEYS_BYTES_MAX) {
        fence.clearKeys().setWholeSegment(true);
      } else {
        fence.addKeys(Steps.encode(key));
      }
    }
  }

  @Override
  LockingRun again(TransactionRunner.Listener listener) {
    return new FencedRun(driver(), keys, read, listener);
  }

  @Override
  void start() {
    fences.keySet().forEach(reads()::of);
    advance();
  }

  @Override
  Lock.Builder request(int segment) {
    return Objects.requireNonNull(fences.get(segment));
  }

  @Override
  Duration deadline() {
    return DEADLINE;
  }

  /** Among many transactions, each further segment would cost another wait. */
  @Override
  boolean needsBarrier(int segment) {
    return conflicts() > 1;
  }

  @Override
  void locked() {
    removeBarriers();
    reading = sender();
    renewLater(sender(), driver().nanos());
    read.run(reply -> driver().execute(this, () -> confirm(reply)));
  }

  /** A large read outlasts the hold time. Its own timeouts end the renewals. */
  private void renewLater(StepSender attempt, long renewedNanos) {
    driver()
        .executeAtNextTick(
            this,
            () -> {
              if (attempt.equals(reading)) {
                boolean due = driver().nanos() - renewedNanos >= RENEWAL_NANOS;
                if (due) {
                  attempt.sendAll(
                      toAll(step ->
                          step.setLock(
                              Lock.newBuilder()
                                  .setFence(true)
                                  .setHoldMillis(HOLD_MILLIS)
                                  .setLayoutVersion(reads().layout().version()))),
                      ignored -> {});
                }
                renewLater(attempt, due ? driver().nanos() : renewedNanos);
              }
            });
  }

  private List<SegmentRequest> toAll(UnaryOperator<Step.Builder> kind) {
    return reads().segments().stream()
        .map(segment ->
            sender().read(segment, kind.apply(sender().step(reads().of(segment).grant()))))
        .toList();
  }

  private void confirm(Reply result) {
    reading = null;
    if (result instanceof Reply.Failure) {
      abort(result);
      return;
    }
    sender()
        .sendAll(
            toAll(step -> step.setRelease(Release.getDefaultInstance())),
            replies ->
                replies.values().stream()
                    .filter(reply -> !StepStatus.OK.is(reply))
                    .findFirst()
                    .ifPresentOrElse(this::failed, () -> finish(result)));
  }
}
