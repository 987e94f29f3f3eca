package io.starling.node.control.balance;

import io.starling.forecast.shed.Outlook;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The completed moves of this node that status reports do not fully reflect yet. */
final class UnreportedMoves {
  /** Averages and growth forecasts include a move after this time. */
  static final Duration REPORT_DELAY = Duration.ofSeconds(40);

  /** Sizes and counts include it after this time. */
  static final Duration SIZE_DELAY = Duration.ofSeconds(3);

  /** A target has measured a new segment, and gossiped its outlook, after this time. */
  private static final Duration OUTLOOK_DELAY = Duration.ofSeconds(8);

  private final List<Completed> moves = new ArrayList<>();

  /**
   * @param outlook the load that moved, as this node last estimated it
   */
  record Completed(PendingDecision decision, Outlook outlook, long atNanos) {
    boolean isInSizes(long nowNanos) {
      return nowNanos - atNanos >= SIZE_DELAY.toNanos();
    }

    boolean isInOutlooks(long nowNanos) {
      return nowNanos - atNanos >= OUTLOOK_DELAY.toNanos();
    }
  }

  void add(PendingDecision decision, Outlook outlook, long nowNanos) {
    moves.add(new Completed(decision, outlook, nowNanos));
  }

  List<Completed> at(long nowNanos) {
    moves.removeIf(move -> nowNanos - move.atNanos >= REPORT_DELAY.toNanos());
    return List.copyOf(moves);
  }
}
