package io.starling.node.transaction.participant;

import io.starling.node.command.LimitExceededException;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.keyspace.KeyGuard;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.storage.entry.Key;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A request that may have to wait for locks. Guards its evaluations, and notes what stopped them.
 */
public final class LockWait implements KeyGuard, ReplyReceiver {
  private final LockTable locks;
  private final SegmentRequest request;
  private final ReplyReceiver receiver;
  private final long ticket;
  private final long arrivedNanos;

  /** A scan waits only for transactions that were there before it, so it cannot starve. */
  private final long lastTokenAtArrival;

  private final Set<Key> claims = new LinkedHashSet<>();

  /** Null unless the latest evaluation was stopped. */
  private @Nullable BooleanSupplier lockedOut;

  LockWait(
      LockTable locks, SegmentRequest request, ReplyReceiver receiver, long ticket, long nowNanos) {
    this.locks = locks;
    this.request = request;
    this.receiver = receiver;
    this.ticket = ticket;
    this.arrivedNanos = nowNanos;
    this.lastTokenAtArrival = locks.lastToken();
  }

  @Override
  public void checkKey(Key stored) {
    if (locks.isLocked(stored)) {
      throw stopAt(stored);
    }
  }

  @Override
  public void checkAllKeys() {
    checkKey(LockTable.WHOLE);
  }

  @Override
  public void checkScan() {
    if (locks.hasIntentThrough(lastTokenAtArrival)) {
      throw stopForIntents();
    }
  }

  /** Claims a key, and waits until it is free. */
  LimitExceededException stopAt(Key stored) {
    claims.add(stored);
    return stopWhile(() -> locks.isLocked(stored));
  }

  LimitExceededException stopForIntents() {
    return stopWhile(() -> locks.hasIntentThrough(lastTokenAtArrival));
  }

  /** Returns the exception that discards the evaluation, also from within a script. */
  LimitExceededException stopWhile(BooleanSupplier condition) {
    lockedOut = condition;
    return new LimitExceededException(ErrorCode.TRYAGAIN, "a key is locked by a transaction");
  }

  /** Whether the latest evaluation ended at a lock. */
  public boolean isStopped() {
    return lockedOut != null;
  }

  boolean isStillLockedOut() {
    return lockedOut != null && lockedOut.getAsBoolean();
  }

  void restart() {
    lockedOut = null;
  }

  /** The keys that have stopped it so far. Later transactions do not get them first. */
  Set<Key> claims() {
    return claims;
  }

  public SegmentRequest request() {
    return request;
  }

  long ticket() {
    return ticket;
  }

  long arrivedNanos() {
    return arrivedNanos;
  }

  @Override
  public void receive(Reply reply) {
    receiver.receive(reply);
  }

  @Override
  public void notServed() {
    receiver.notServed();
  }
}
