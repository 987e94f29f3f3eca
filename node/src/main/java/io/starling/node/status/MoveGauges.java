package io.starling.node.status;

import io.starling.gossip.status.MovePhase;
import io.starling.node.control.balance.Lessons;
import io.starling.node.control.progress.MigrationTracker;
import io.starling.node.metrics.NodeMetrics;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/** The moves of which this node is the source as metrics, and what they have taught it. */
public final class MoveGauges {
  private MoveGauges() {}

  public static void register(NodeMetrics metrics, MigrationTracker book, Lessons lessons) {
    metrics.gauge("moves.in.flight", () -> book.report().underWay());
    metrics.gauges("moves.phase", "phase", () -> byPhase(book));
    metrics.total("moves.done", () -> book.report().done());
    metrics.total("moves.undone", () -> book.report().undone());
    metrics.total("moves.shipped.bytes", book::shippedBytes);
    metrics.times("moves", book.took());
    metrics.total("moves.judged", lessons::judged);
    metrics.total("moves.hurt", lessons::hurt);
    metrics.gauge("moves.latency.rise.ratio", lessons::latencyRise);
    metrics.gauge("moves.cpu.ratio", lessons::coresRatio);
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
