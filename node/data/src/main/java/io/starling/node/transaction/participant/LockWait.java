package io.starling.node.transaction.participant;

import io.starling.node.command.LimitExceededException;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.keyspace.CommandView;
import io.starling.node.keyspace.KeyGuard;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.storage.entry.Key;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A request that may have to wait for locks. Guards its evaluations, and notes what stopped them.
 */
public final class LockWait implements KeyGuard, ReplyReceiver {
  static final Comparator<LockWait> OLDEST_FIRST =
      (a, b) ->
          a.waitsSinceNanos == b.waitsSinceNanos
              ? Long.compare(a.ticket, b.ticket)
              : Long.signum(a.waitsSinceNanos - b.waitsSinceNanos);

  private final LockTable locks;
  private final SegmentRequest request;
  private final ReplyReceiver receiver;
  private final long ticket;
  private final long arrivedNanos;

  /** Its arrival, or the start of a transaction that has queued before. */
  private long waitsSinceNanos;

  private boolean asksAgain;

  /** A scan waits only for transactions that were there before it, so it cannot starve. */
  private final long lastTokenAtArrival;

  private final Set<Key> claims = new LinkedHashSet<>();

  /** Null unless the latest evaluation was stopped. */
  private @Nullable BooleanSupplier lockedOut;

  private BooleanSupplier heldByLarge = () -> false;
  private int layoutsAtStop;

  /** Null unless a read is being evaluated beside a large grant. */
  private @Nullable ReadThrough readThrough;

  LockWait(
      LockTable locks, SegmentRequest request, ReplyReceiver receiver, long ticket, long nowNanos) {
    this.locks = locks;
    this.request = request;
    this.receiver = receiver;
    this.ticket = ticket;
    this.arrivedNanos = nowNanos;
    this.waitsSinceNanos = nowNanos;
    this.lastTokenAtArrival = locks.lastToken();
  }

  /** Marks it as a transaction that has asked to queue. Must come before it claims a key. */
  void queues(Duration waitedBefore) {
    waitsSinceNanos = arrivedNanos - waitedBefore.toNanos();
    asksAgain = true;
  }

  /** Whether it {@link #queues} for a key that has changed hands since it arrived. */
  boolean hasAdvanced() {
    return asksAgain
        && claims.stream()
            .anyMatch(key -> locks.hasHolder(key, grant -> grant.token() - lastTokenAtArrival > 0));
  }

  /** Guards an evaluation, up to {@link #endEvaluation}. */
  public void guard(CommandView view) {
    view.guardWith(this);
    readThrough = locks.hasLargeGrant() && !request.mayWrite() ? new ReadThrough(view) : null;
  }

  /** Returns whether the evaluation is to be discarded, because the request has to wait. */
  public boolean endEvaluation() {
    Key obstacle = readThrough == null || isStopped() ? null : readThrough.obstacle();
    readThrough = null;
    if (obstacle != null) {
      LimitExceededException _ = stopAt(obstacle);
    }
    return isStopped();
  }

  @Override
  public void checkKey(Key stored) {
    if (locks.isLocked(stored) && !readsThrough(stored)) {
      throw stopAt(stored);
    }
  }

  private boolean readsThrough(Key stored) {
    Grant transfer = locks.readableThrough(stored);
    return transfer != null && readThrough != null && readThrough.passes(transfer, stored);
  }

  @Override
  public void checkAllKeys() {
    checkKey(LockTable.WHOLE);
  }

  @Override
  public void checkScan() {
    if (locks.hasLog()) {
      throw stopWhile(locks::hasLog, locks::hasLog);
    }
    if (locks.hasIntentThrough(lastTokenAtArrival, grant -> !grant.isBystander())) {
      throw stopForIntents(grant -> !grant.isBystander());
    }
  }

  /** Claims a key, and waits until it is free or has become readable. */
  private LimitExceededException stopAt(Key stored) {
    boolean readable = locks.readableThrough(stored) != null;
    return stopAt(
        stored,
        () -> locks.isLocked(stored) && (readable || locks.readableThrough(stored) == null),
        () -> locks.isLockedByLarge(stored));
  }

  /** Claims a key, and waits while a condition holds; {@code large} tells what the cause is. */
  LimitExceededException stopAt(Key stored, BooleanSupplier condition, BooleanSupplier large) {
    // Such a claim would keep all transactions out of the segment for a long time.
    if (!(stored.equals(LockTable.WHOLE) && large.getAsBoolean())) {
      claims.add(stored);
    }
    return stopWhile(condition, large);
  }

  LimitExceededException stopForIntents(Predicate<Grant> which) {
    return stopWhile(
        () -> locks.hasIntentThrough(lastTokenAtArrival, which),
        () -> locks.hasIntentThrough(lastTokenAtArrival, which.and(Grant::isLarge)));
  }

  /** Returns the exception that discards the evaluation, also from within a script. */
  LimitExceededException stopWhile(BooleanSupplier condition) {
    return stopWhile(condition, () -> false);
  }

  private LimitExceededException stopWhile(BooleanSupplier condition, BooleanSupplier large) {
    lockedOut = condition;
    heldByLarge = large;
    layoutsAtStop = locks.installedLayouts();
    return new LimitExceededException(ErrorCode.TRYAGAIN, "a key is locked by a transaction");
  }

  /** Whether the latest evaluation ended at a lock. */
  public boolean isStopped() {
    return lockedOut != null;
  }

  boolean isStillLockedOut() {
    return lockedOut != null
        && layoutsAtStop == locks.installedLayouts()
        && lockedOut.getAsBoolean();
  }

  boolean waitsForLarge() {
    return lockedOut != null && heldByLarge.getAsBoolean();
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
  public void took(long nanos) {
    receiver.took(nanos);
  }

  @Override
  public void notServed() {
    receiver.notServed();
  }
}
