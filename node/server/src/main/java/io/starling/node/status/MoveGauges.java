package io.starling.node.status;

import io.starling.gossip.status.MovePhase;
import io.starling.node.control.balance.Balancer;
import io.starling.node.control.balance.Lessons;
import io.starling.node.control.progress.MigrationTracker;
import io.starling.node.metrics.NodeMetrics;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/** The moves of which this node is the source as metrics, and what they have taught it. */
public final class MoveGauges {
  private MoveGauges() {}

  public static void register(NodeMetrics metrics, MigrationTracker book, Balancer balancer) {
    Lessons lessons = balancer.lessons();
    metrics.gauge("moves.in.flight", "Outgoing moves in progress.", () -> book.report().underWay());
    metrics.gauges("moves.phase", "Outgoing moves in each phase.", "phase", () -> byPhase(book));
    metrics.total("moves.done", "Completed moves.", () -> book.report().done());
    metrics.total("moves.undone", "Abandoned moves.", () -> book.report().undone());
    metrics.total("moves.shipped.bytes", "Bytes delivered to learners.", book::shippedBytes);
    metrics.gauge(
        "moves.remaining.bytes",
        "Bytes still to copy, of the segments that this node leads.",
        () -> (double) book.report().pace().remainingBytes());
    metrics.gauge(
        "moves.late",
        "1 if those copies are expected to miss their deadline.",
        () -> book.report().pace().isLate() ? 1 : 0);
    metrics.times(
        "moves", "Time from the offer of a move until the target's copy counts.", book.took());
    metrics.totals(
        "moves.chosen", "Moves for load at each urgency.", "urgency", balancer.counts()::moves);
    metrics.totals(
        "decisions.held",
        "Decisions that moved no load, by the wait or veto that held them.",
        "cause",
        balancer.counts()::holds);
    metrics.total("moves.judged", "Moves whose effect was evaluated.", lessons::judged);
    metrics.total("moves.hurt", "Evaluated moves that made service worse.", lessons::hurt);
    metrics.gauge(
        "moves.latency.rise.ratio",
        "Learned relative rise of p99 latency after a move.",
        lessons::latencyRise);
    metrics.gauge(
        "moves.cpu.ratio",
        "Learned ratio of a segment's CPU use on the target to that on this node.",
        lessons::coresRatio);
  }

  private static SortedMap<String, Double> byPhase(MigrationTracker book) {
    SortedMap<MovePhase, Integer> counts = book.phases();
    TreeMap<String, Double> values = new TreeMap<>();
    for (MovePhase phase : MovePhase.values()) {
      values.put(phase.name().toLowerCase(Locale.ROOT), (double) counts.getOrDefault(phase, 0));
    }
    return values;
  }
}
