package io.starling.node.command.blocking;

import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.ValueType;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive keys of a blocking command that are in one segment. It waits under a registration of
 * its own, which its first attempt makes, or as a member of a {@link SharedLine}.
 */
final class Part implements Registration.Holder {
  private final Parts parts;
  private final int segment;

  /** Indices in the keys of the call. */
  private final int from;

  private final int to;
  private @Nullable Registration own;
  private @Nullable WaitRequest request;
  private @Nullable SharedLine line;
  private SharedLine.@Nullable Member member;
  private Guard guard = Guard.NONE;

  /** The stamp of its wake-up; 0 if it is not woken. */
  private long wokenAt;

  /** Whether a renewal may have followed the latest attempt. */
  private boolean renewed;

  /** Whether the primary may hold its own registration. */
  private boolean needsCancel;

  /** Its next attempt is a first attempt, although it is in a line. */
  private boolean skipsLine;

  /** Such an attempt has found nothing. */
  private boolean foundEmpty;

  private boolean failedBefore;

  /** It has left a line for another segment, and has yet to see its key. */
  private boolean unconfirmed;

  Part(Parts parts, int segment, int from, int to) {
    this.parts = parts;
    this.segment = segment;
    this.from = from;
    this.to = to;
  }

  int segment() {
    return segment;
  }

  int from() {
    return from;
  }

  List<byte[]> arguments() {
    return parts.call().narrowedTo(from, to);
  }

  /**
   * Takes over some of its keys in another segment, with its ticket and its resolved stream ids.
   */
  Part successor(int newSegment, int newFrom, int newTo) {
    Part next = new Part(parts, newSegment, newFrom, newTo);
    if (isWaiting()) {
      WaitRequest known =
          line == null
              ? Objects.requireNonNull(request)
              : line.request(Objects.requireNonNull(member).ticket(), arguments());
      List<byte[]> command =
          BlockingCall.of(parts.call().command(), known.command())
              .narrowedTo(newFrom - from, newTo - from);
      Registration registration = parts.waits().register(newSegment, next);
      next.own = registration;
      next.blocked(
          new WaitRequest(
              registration.id(), AttemptId.NONE, known.ticket(), known.type(), command));
      next.unconfirmed = !isConfirmed();
      registration.ask(Registration.Request.RENEWAL);
    }
    return next;
  }

  void refreshLayout(Consumer<Reply> reply) {
    parts.waits().host().refreshLayout(segment, reply);
  }

  void guardWith(Guard next) {
    guard = next;
  }

  void join(SharedLine shared, long nowNanos) {
    line = shared;
    member = shared.join(this, nowNanos);
  }

  boolean isInLine() {
    return line != null;
  }

  boolean isWaiting() {
    return line != null || (own != null && own.isActive());
  }

  /** Of a part that is waiting. */
  Registration registration() {
    return line != null ? line.registration() : Objects.requireNonNull(own);
  }

  /**
   * Whether its keys were seen empty after the command began. Until then they may hold what was
   * pushed before the command, and it may neither pass them nor time out.
   */
  boolean isConfirmed() {
    return line == null ? !unconfirmed : foundEmpty || line.wasEmptySince(parts.startedAt());
  }

  boolean isNextInLine() {
    return line != null && line.isNext(Objects.requireNonNull(member));
  }

  boolean mayHaveTurn() {
    return line != null && line.mayHaveTurn(Objects.requireNonNull(member));
  }

  /** Makes up for the first attempt that joining a line has saved. */
  void skipLineUnlessConfirmed() {
    if (!skipsLine && !isConfirmed()) {
      skipsLine = true;
      wake();
    }
  }

  boolean skipsLine() {
    return skipsLine;
  }

  /** One refusal may pass, even if a large request has kept the line from answering for long. */
  boolean hasFailedBefore() {
    return failedBefore;
  }

  long wokenAt() {
    return wokenAt;
  }

  void wake() {
    wokenAt = parts.woken(/* newly= */ wokenAt == 0);
  }

  void wakeOnce() {
    if (wokenAt == 0) {
      wake();
    }
  }

  WaitRequest beginAttempt(AttemptId id) {
    if (wokenAt != 0) {
      wokenAt = 0;
      parts.attended();
    }
    if (line != null && !skipsLine) {
      long ticket = Objects.requireNonNull(member).ticket();
      return line.request(ticket, arguments()).withAttempt(id, Guard.NONE);
    }
    if (own == null) {
      own = parts.waits().register(segment, this);
      request = new WaitRequest(own.id(), AttemptId.NONE, 0, ValueType.STRING, arguments());
    }
    renewed = own.inFlight() == Registration.Request.RENEWAL;
    request = Objects.requireNonNull(request).withAttempt(id, guard);
    return request;
  }

  /** The attempt found nothing, or it was not its turn. */
  void blocked(WaitRequest next) {
    if (line == null) {
      request = next;
      needsCancel = true;
      unconfirmed = false;
      skipsLine = false;
      Objects.requireNonNull(own).activate();
      return;
    }
    if (!next.shared()) {
      foundEmpty = true;
      needsCancel = true;
      closeOwn();
    }
    line.refresh();
  }

  /** An attempt was cut short, perhaps after it had registered. */
  void mayBeRegistered() {
    needsCancel = own != null;
  }

  /** The attempt took data, which has ended its registration. */
  void served() {
    needsCancel = renewed;
  }

  /** The attempt took nothing, but the keys may have data. */
  void tryAgain() {
    if (line == null || skipsLine) {
      wake();
    } else {
      line.refresh();
    }
  }

  /** The attempt of a waiting part was refused. */
  void retrySoon() {
    failedBefore = true;
    if (line != null) {
      closeOwn();
    }
    skipsLine = false;
    registration().attemptFailed();
  }

  private void closeOwn() {
    if (own != null) {
      own.close(needsCancel);
    }
    own = null;
    needsCancel = false;
    skipsLine = false;
  }

  void close(long nowNanos) {
    closeOwn();
    if (line != null) {
      line.leave(Objects.requireNonNull(member), nowNanos);
    }
  }

  @Override
  public Registration.Message message(String name) {
    renewed = true;
    List<byte[]> encoded = Objects.requireNonNull(request).encode(name);
    return reply -> parts.driver().submit(segment, encoded, reply);
  }

  @Override
  public int keyCount() {
    return to - from;
  }

  @Override
  public boolean isStalled() {
    return parts.command().isStalled();
  }

  @Override
  public void wokenByPrimary() {
    if (line == null) {
      wake();
    }
  }

  @Override
  public void found(Finding finding, long askedAt, long clock) {
    unconfirmed &= finding != Finding.EMPTY;
    if (finding == Finding.READY) {
      wakeOnce();
    }
  }
}
