package io.starling.node.transaction.participant;

import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.keyspace.CommandView;
import io.starling.node.routing.LargeLock;
import io.starling.node.transaction.StepStatus;
import io.starling.node.transaction.proto.TransactionProto.Lock;
import io.starling.storage.entry.Key;
import io.starling.storage.id.SegmentLayout;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a lock step is granted, waits or is refused.
 *
 * @param held the grant that the transaction has in this segment
 */
record LockRequest(
    LockTable locks, LockQueue queue, Lock lock, @Nullable Grant held, LockWait waiter) {

  /**
   * Whether a transfer has outdated the step. Keys that are still here may be locked by any layout,
   * so a transaction starts again only if its own keys have moved.
   */
  static boolean isMisrouted(CommandView view, Lock lock) {
    SegmentLayout layout = view.layout();
    return layout.generation(view.segment()) > lock.getLayoutVersion()
        && (lock.getWholeSegment()
            || lock.getKeysList().stream()
                .anyMatch(
                    name -> layout.segmentOfKey(name.getKey().toByteArray()) != view.segment()));
  }

  Grant.Kind kind() {
    if (lock.getFence()) {
      return Grant.Kind.FENCE;
    }
    return lock.getLarge() ? Grant.Kind.LARGE : Grant.Kind.ORDINARY;
  }

  /** Null if the keys may be locked. Throws if the step has to wait. */
  @Nullable Reply refusal(List<Key> keys) {
    if (lock.getWait()) {
      waiter.queues(Duration.ofMillis(lock.getWaitedMillis()));
    }
    if (lock.getYields() && locks.barriers().hasBefore(waiter.ticket())) {
      if (lock.getWait()) {
        // It claims nothing, or transactions that hold locks would wait for it.
        throw waiter.stopWhile(() -> locks.barriers().hasBefore(waiter.ticket()));
      }
      return StepStatus.CONFLICT.reply();
    }
    Key contended = firstConflict(keys);
    if (contended != null) {
      return refusalAt(contended);
    }
    if (locks.isFull(kind())) {
      throw new RefusedException(ErrorCode.BUSY, "too many keys of this segment are locked");
    }
    return null;
  }

  /**
   * No other transaction waits long for a large request while it holds locks, so that one may wait.
   */
  private Reply refusalAt(Key contended) {
    boolean large = isHeldByLarge(contended);
    if (lock.getWait() || (lock.getLarge() && !large)) {
      throw waiter.stopAt(contended, () -> isRefused(contended), () -> isHeldByLarge(contended));
    }
    if (large) {
      return LargeLock.REPLY;
    }
    if (locks.isPrepared(contended) && !queue.isClaimedBefore(waiter, contended)) {
      // Its owner needs no further lock, so this wait cannot be circular. It claims nothing.
      throw waiter.stopForIntents(grant -> !grant.isLarge());
    }
    return StepStatus.CONFLICT.reply();
  }

  /** A transaction that holds locks here passes the queue, which may be waiting for it. */
  private @Nullable Key firstConflict(List<Key> keys) {
    boolean queues = held == null && !(lock.getPassesLarge() && locks.hasLargeGrant());
    boolean allClaimed = queue.isClaimedBefore(waiter, LockTable.WHOLE);
    for (Key stored : keys) {
      if (isRefused(stored) || (queues && (allClaimed || queue.isClaimedBefore(waiter, stored)))) {
        return stored;
      }
    }
    return null;
  }

  private boolean isRefused(Key stored) {
    return locks.refuses(stored, this::mustAwait, lock.getFence());
  }

  private boolean isHeldByLarge(Key stored) {
    return locks.hasLargeGrant()
        && locks.hasHolder(stored, other -> other.isLarge() && mustAwait(other));
  }

  private boolean mustAwait(Grant other) {
    return !other.equals(held) && !(lock.getPassesLarge() && other.isPassable());
  }
}
