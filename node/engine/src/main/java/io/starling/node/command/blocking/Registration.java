package io.starling.node.command.blocking;

import io.starling.node.command.observe.WaiterId;
import io.starling.node.command.reply.Reply;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A place in a primary's wait queues, as the waiting node knows it. It has at most one request in
 * flight, whose answer serves all who asked before it was sent.
 *
 * <p>Names that end in "At" are {@linkplain LocalWaits#stamp stamps}.
 */
final class Registration {
  private static final long NEVER = Long.MAX_VALUE;

  /** A {@link Part} or a {@link SharedLine}. */
  interface Holder {
    /** A renewal or a cancellation of the present registration. */
    Message message(String name);

    int keyCount();

    /** Its waiters could not take a turn now, so the registration is left to lapse. */
    boolean isStalled();

    /** The primary has sent a wake-up. */
    void wokenByPrimary();

    /** See {@link Findings}. */
    void found(Finding finding, long askedAt, long clock);
  }

  /** An encoded request, which can be sent again. */
  interface Message {
    void send(Consumer<Reply> reply);
  }

  /** Each includes those before it. */
  enum Request {
    NONE,
    KEEP_ALIVE,
    RENEWAL;

    Request and(Request other) {
      return compareTo(other) >= 0 ? this : other;
    }
  }

  private final LocalWaits waits;
  private final WaiterId id;
  private final int segment;
  private final Holder holder;
  private @Nullable Set<BlockedCommand> listeners;
  private Request due = Request.NONE;
  private Request dueAtTick = Request.NONE;
  private Request inFlight = Request.NONE;
  private Finding finding = Finding.UNDECIDED;
  private long askedAt;

  /** When the request was sent that gave the finding. */
  private long answeredAt;

  /** When the first of the requests was sent that have all failed since. */
  private long failingSinceNanos = NEVER;

  private boolean unavailable;
  private boolean active;

  Registration(LocalWaits waits, WaiterId id, int segment, Holder holder) {
    this.waits = waits;
    this.id = id;
    this.segment = segment;
    this.holder = holder;
  }

  WaiterId id() {
    return id;
  }

  int segment() {
    return segment;
  }

  Holder holder() {
    return holder;
  }

  /** From now on it is kept alive. Before, it only receives wake-ups. */
  void activate() {
    active = true;
    waits.tickSoon();
  }

  boolean isActive() {
    return active;
  }

  void close(boolean cancel) {
    active = false;
    waits.forget(this);
    if (cancel) {
      waits.cancellations().send(id.number(), holder.message(WaitRequest.CANCEL));
    }
  }

  Finding finding() {
    return finding;
  }

  boolean isAnsweredSince(long stamp) {
    return answeredAt > stamp;
  }

  /** Whether its requests have failed for a second. */
  boolean isUnavailable() {
    return unavailable;
  }

  Request inFlight() {
    return inFlight;
  }

  /** Sends this request as soon as none is in flight. */
  void ask(Request request) {
    due = due.and(request);
    if (active && due != Request.NONE && inFlight == Request.NONE) {
      waits.sendSoon(this);
    }
  }

  /** The same, unless a request was sent after this stamp. */
  void askOnceSince(long stamp, Request request) {
    if (askedAt < stamp) {
      ask(request);
    }
  }

  void askAtTick(Request request) {
    dueAtTick = dueAtTick.and(request);
  }

  /** The command is advanced after the next answer. */
  void listen(BlockedCommand command) {
    if (listeners == null) {
      listeners = new LinkedHashSet<>();
    }
    listeners.add(command);
  }

  /** An attempt has failed, so the finding that led to it is void. */
  void attemptFailed() {
    answeredAt = 0;
    askAtTick(Request.RENEWAL);
  }

  void tick(boolean keepAliveIsDue) {
    Request request = keepAliveIsDue ? dueAtTick.and(Request.KEEP_ALIVE) : dueAtTick;
    dueAtTick = Request.NONE;
    if (request != Request.NONE) {
      ask(request);
    }
  }

  /** Takes the request that is due, which the caller must send. */
  Request begin(boolean hasKeepAlives, long nowNanos) {
    if (!active || due == Request.NONE || inFlight != Request.NONE || holder.isStalled()) {
      return Request.NONE;
    }
    inFlight = hasKeepAlives ? due : Request.RENEWAL;
    due = Request.NONE;
    askedAt = waits.stamp();
    failingSinceNanos = Math.min(failingSinceNanos, nowNanos);
    return inFlight;
  }

  void answered(Finding found, long clock, long nowNanos) {
    Request sent = inFlight;
    inFlight = Request.NONE;
    if (found == Finding.UNDECIDED) {
      ask(Request.RENEWAL);
      return;
    }
    boolean failed = found == Finding.UNAVAILABLE;
    unavailable = failed && nowNanos - failingSinceNanos >= LocalWaits.RENEWAL.toNanos();
    if (failed) {
      askAtTick(sent);
    } else {
      failingSinceNanos = NEVER;
      finding = found;
      answeredAt = askedAt;
    }
    if (active) {
      holder.found(found, askedAt, clock);
    }
    if (listeners != null) {
      listeners.forEach(waits::advanceSoon);
      listeners = null;
    }
    ask(Request.NONE);
  }
}
