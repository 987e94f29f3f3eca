package io.starling.node.command.blocking;

import io.starling.node.command.reply.Reply;
import java.time.Duration;

/**
 * When a pop's first attempt at later keys takes nothing and is answered {@link #LOOK_BACK}, since
 * the earlier keys may have been filled along with these. It is sent in place of a ticket. All but
 * {@code NONE} need feature level 3.
 */
enum Guard {
  NONE(0),

  /** If a transaction across segments has changed these keys recently. */
  RECENT_TRANSACTION(-1),

  /** Whenever it finds data. */
  ALWAYS(-2);

  static final Reply LOOK_BACK = Reply.number(1);

  /** An attempt that arrives within this time of its command's start is in key order. */
  private static final Duration RECENT = Duration.ofSeconds(5);

  private final long ticket;

  Guard(long ticket) {
    this.ticket = ticket;
  }

  long ticket() {
    return ticket;
  }

  /** Whether the guard with this ticket stops an attempt at keys with this quiet time. */
  static boolean stops(long ticket, long quietNanos) {
    return ticket == ALWAYS.ticket
        || (ticket == RECENT_TRANSACTION.ticket && quietNanos < RECENT.toNanos());
  }
}
