package io.starling.node.control.balance;

import io.starling.forecast.shed.Decision;
import io.starling.forecast.shed.Decision.Standstill;
import io.starling.forecast.shed.Verdict;
import io.starling.forecast.shed.Veto;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The named wait or veto that kept a rule from moving load.
 *
 * @param cause an {@link Obstacle}, a {@link Standstill} or a {@link Verdict}
 * @param segment that a veto is about
 * @param text a clause for operators, without users' text
 * @param left null if the hold ends on a condition, and not at a time
 */
record Hold(Enum<?> cause, int segment, String text, @Nullable Duration left) {
  static final int NO_SEGMENT = -1;

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm:ss 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** Why a search found nothing; null if it found moves, or had no cause to look for any. */
  static @Nullable Hold of(Decision<?> decision) {
    Veto veto = decision.veto();
    if (veto != null) {
      return of(veto);
    }
    return decision.moves().isEmpty() && decision.standstill() != Standstill.NOT_OVER
        ? of(decision.standstill())
        : null;
  }

  static Hold of(Standstill standstill) {
    return new Hold(standstill, NO_SEGMENT, standstill.text(), null);
  }

  static Hold of(Veto veto) {
    String move = "the best move of segment " + veto.segment() + " is ruled out: ";
    return new Hold(veto.verdict(), veto.segment(), move + veto.verdict().text(), null);
  }

  /** The first that is not null. */
  static @Nullable Hold first(@Nullable Hold... holds) {
    for (Hold hold : holds) {
      if (hold != null) {
        return hold;
      }
    }
    return null;
  }

  Hold lasting(long millis) {
    return new Hold(cause, segment, text, millis > 0 ? Duration.ofMillis(millis) : null);
  }

  Hold onLoop(int loop) {
    return new Hold(cause, segment, "on event loop " + loop + ", " + text, left);
  }

  /** The name of its cause in reports and metrics. */
  String label() {
    return cause.name().toLowerCase(Locale.ROOT);
  }

  /** The clause, with the time of its end. */
  String textAt(long nowMillis) {
    return left == null
        ? text
        : text + " (until " + TIME.format(Instant.ofEpochMilli(nowMillis).plus(left)) + ")";
  }
}
