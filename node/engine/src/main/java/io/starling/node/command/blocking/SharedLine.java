package io.starling.node.command.blocking;

import io.starling.node.command.observe.WaitQueues;
import io.starling.storage.entry.ValueType;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The pops of one event loop that wait for one key, under one registration. Joining and leaving
 * send nothing. So the registered ticket may be lower than that of the first member, but never
 * higher; it is corrected when the primary wakes the line.
 *
 * <p>That the key was empty only decides whether a pop joins. The pop acts on it only when a later
 * request has {@linkplain Part#isConfirmed confirmed} it.
 */
final class SharedLine implements Registration.Holder {
  /** A line without members waits this long for the next call. */
  private static final Duration LINGER = Duration.ofSeconds(5);

  private static final long NANOS_A_TICKET =
      Duration.ofMillis(1).toNanos() / WaitQueues.ticketAt(1);

  /** A pop's place in a line. */
  static final class Member {
    private final Part part;
    private final long ticket;
    private @Nullable Member previous;
    private @Nullable Member next;

    private Member(Part part, long ticket) {
      this.part = part;
      this.ticket = ticket;
    }

    long ticket() {
      return ticket;
    }
  }

  private final LocalWaits waits;
  private final int segment;
  private final int database;
  private final ValueType type;
  private final List<byte[]> command;

  /** Null while the key has elements that no member waits for. */
  private @Nullable Registration registration;

  private @Nullable Member first;
  private @Nullable Member last;
  private Finding latest = Finding.UNDECIDED;
  private long emptyAt;

  /** The stamp of a wake-up that no answer has followed up; 0 if there is none. */
  private long wokenAt;

  private long usedNanos;
  private long lastTicket = 1;

  /** The primary's ticket clock less the local one, by the latest two answers. Delay lowers it. */
  private long clockOffset = Long.MIN_VALUE;

  private long earlierClockOffset = Long.MIN_VALUE;

  private SharedLine(
      LocalWaits waits, int segment, int database, ValueType type, List<byte[]> command) {
    this.waits = waits;
    this.segment = segment;
    this.database = database;
    this.type = type;
    this.command = command;
    this.usedNanos = waits.host().nanos();
  }

  static SharedLine open(
      LocalWaits waits, int segment, int database, ValueType type, List<byte[]> command) {
    SharedLine line = new SharedLine(waits, segment, database, type, command);
    line.refresh();
    return line;
  }

  /** The key may have changed: asks the primary. */
  void refresh() {
    if (registration == null) {
      registration = waits.register(segment, this);
      registration.activate();
    }
    registration.ask(Registration.Request.RENEWAL);
  }

  /** Of a line that has members, or no finding yet. */
  Registration registration() {
    return Objects.requireNonNull(registration);
  }

  /** The latest news of the key; UNDECIDED before the first. Asking keeps the line in use. */
  Finding consult(long nowNanos) {
    usedNanos = nowNanos;
    return latest;
  }

  boolean wasEmptySince(long stamp) {
    return emptyAt > stamp;
  }

  /** The member's ticket is the time on the primary's clock, as far as it is known here. */
  Member join(Part part, long nowNanos) {
    long offset = Math.max(clockOffset, earlierClockOffset);
    lastTicket = Math.max(lastTicket + 1, nowNanos / NANOS_A_TICKET + offset);
    Member member = new Member(part, lastTicket);
    member.previous = last;
    if (last == null) {
      first = member;
    } else {
      last.next = member;
    }
    last = member;
    return member;
  }

  void leave(Member member, long nowNanos) {
    if (isNext(member)) {
      refresh();
    }
    if (member.previous == null) {
      first = member.next;
    } else {
      member.previous.next = member.next;
    }
    if (member.next == null) {
      last = member.previous;
    } else {
      member.next.previous = member.previous;
    }
    usedNanos = nowNanos;
  }

  /** Whether the key has elements, and this member gets the line's next turn. */
  boolean isNext(Member member) {
    return latest.hasElements() && member.equals(head());
  }

  /** Whether the primary may have given this member the turn since the latest finding. */
  boolean mayHaveTurn(Member member) {
    return wokenAt != 0 && member.equals(head());
  }

  private @Nullable Member head() {
    Member head = first;
    while (head != null && head.part.isStalled()) {
      head = head.next;
    }
    return head;
  }

  WaitRequest request(long ticket, List<byte[]> arguments) {
    return new WaitRequest(
        registration().id(), AttemptId.NONE, ticket, type, /* shared= */ true, arguments);
  }

  /** A renewal in flight could register it again after the cancellation. */
  boolean isUnused(long nowNanos) {
    return first == null
        && nowNanos - usedNanos > LINGER.toNanos()
        && latest != Finding.UNDECIDED
        && (registration == null || registration.inFlight() != Registration.Request.RENEWAL);
  }

  void close() {
    if (registration != null) {
      registration.close(/* cancel= */ true);
      registration = null;
    }
  }

  @Override
  public Registration.Message message(String name) {
    Member head = head();
    WaitRequest request =
        head == null
            ? request(lastTicket, command).withAttempt(AttemptId.NOBODY, Guard.NONE)
            : request(head.ticket, command);
    return reply -> waits.host().submit(segment, database, request.encode(name), reply);
  }

  @Override
  public int keyCount() {
    return 1;
  }

  @Override
  public boolean isStalled() {
    return first != null && head() == null;
  }

  /** The renewal corrects the ticket, and tells whether it is still this line's turn. */
  @Override
  public void wokenByPrimary() {
    latest = Finding.AWAITS_TURN;
    wokenAt = waits.stamp();
    refresh();
  }

  @Override
  public void found(Finding finding, long askedAt, long clock) {
    // A woken line without members must pass its turn on, even if a large request holds the key.
    boolean mayHaveElements = finding != Finding.UNAVAILABLE || latest.hasElements();
    latest = finding;
    if (askedAt > wokenAt && finding != Finding.UNAVAILABLE) {
      wokenAt = 0;
    }
    if (clock > 0) {
      earlierClockOffset = clockOffset;
      clockOffset = clock - waits.host().nanos() / NANOS_A_TICKET;
    }
    Member head = head();
    if (finding == Finding.EMPTY) {
      emptyAt = askedAt;
    } else if (first == null && mayHaveElements) {
      close();
    } else if (finding == Finding.READY && head != null) {
      head.part.wakeOnce();
    } else if (finding == Finding.OTHER_TYPE) {
      for (Member each = first; each != null; each = each.next) {
        each.part.skipLineUnlessConfirmed();
      }
    }
  }
}
