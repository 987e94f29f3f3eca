package io.starling.chaos.evaluation.forecasts;

import io.starling.forecast.history.HistoryCodec;
import io.starling.forecast.history.LoadHistory;
import io.starling.forecast.history.Resolution;
import io.starling.forecast.history.Sample;
import io.starling.forecast.history.SegmentQuantity;
import io.starling.gossip.status.Resources;
import io.starling.node.chains.ChainSummary;
import io.starling.node.control.forecast.ForecasterSettings;
import io.starling.node.control.forecast.NodeForecaster;
import io.starling.node.control.forecast.ProcessorShare;
import io.starling.node.control.health.SegmentRisks;
import io.starling.node.history.HistoryPart;
import io.starling.node.history.LoadHistoryStore;
import io.starling.node.load.DemandCount;
import io.starling.node.load.KeyShares;
import io.starling.node.load.LoadTracker;
import io.starling.node.load.LoopMeasure;
import io.starling.node.load.MachineReading;
import io.starling.node.load.SegmentMeasure;
import io.starling.node.metrics.LatencyBuckets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/**
 * What a node does once a second to know the load of its segments, and to foresee it. It leads all
 * of them and serves nobody.
 */
final class WatchingNode {
  private static final Resources SIZE = new Resources(4, 16e9, 1e12, 1e9);
  private static final long DAY_SECONDS = 86_400;

  /** As the primary of a segment remembers it after eight weeks. */
  private static final int HOURS = Resolution.HOUR.cells();

  private static final int MINUTES = Resolution.MINUTE.cells();

  private final LoadHistoryStore history = new LoadHistoryStore();
  private final NodeForecaster foresight;
  private final ProcessorShare training;
  private final LoadTracker load;
  private final DemandCount[] asked;
  private final SplittableRandom random = new SplittableRandom(1);
  private long second = 20_000 * DAY_SECONDS;

  /**
   * @param processorNanos what the present thread has used so far
   */
  WatchingNode(int segments, ForecasterSettings settings, LongSupplier processorNanos) {
    SegmentRisks risks = new SegmentRisks();
    this.foresight = new NodeForecaster(history, settings, risks, segment -> List.of());
    this.training =
        new ProcessorShare(NodeForecaster.TRAINING_SHARE, processorNanos, 1_000_000_000 * second);
    this.load =
        new LoadTracker(
            observed -> {
              history.observed(observed);
              risks.observed(observed);
            },
            foresight);
    this.asked = new DemandCount[segments];
    for (int segment = 0; segment < segments; segment++) {
      asked[segment] = DemandCount.ZERO;
      history.merge(new HistoryPart(segment, past(segment)), 1_000 * second);
    }
  }

  private byte[] past(int segment) {
    LoadHistory<SegmentQuantity> past = LoadHistory.ofSegment();
    Sample<SegmentQuantity> sample = new Sample<>();
    long minutesFrom = second - 60L * MINUTES;
    long at = second - 3_600L * HOURS;
    while (at < second) {
      int step = at < minutesFrom ? 3_600 : 60;
      double commands = step * commandsPerSecond(segment, at);
      at += step;
      past.add(
          sample
              .of(step)
              .with(SegmentQuantity.READS, 0.9 * commands)
              .with(SegmentQuantity.WRITES, 0.1 * commands)
              .with(SegmentQuantity.BYTES_IN, 30 * commands)
              .with(SegmentQuantity.BYTES_OUT, 100 * commands)
              .with(SegmentQuantity.PROCESSOR_SECONDS, 1e-5 * commands)
              .with(SegmentQuantity.COMMIT_SECONDS, 1e-4 * commands)
              .with(SegmentQuantity.SIZE_SECONDS, 1e7 * step),
          1_000 * at);
    }
    return HistoryCodec.encode(past, 0);
  }

  /** By day and week, a little different for each segment. */
  private double commandsPerSecond(int segment, long at) {
    double day = Math.sin(2 * Math.PI * (at + 600.0 * (segment % 7)) / DAY_SECONDS);
    double week = at / DAY_SECONDS % 7 < 5 ? 1 : 0.6;
    return (10 + segment % 50) * week * (1 + 0.6 * day) * random.nextDouble(0.9, 1.1);
  }

  /** Lives through a second. */
  void tick() {
    second++;
    long nanos = 1_000_000_000 * second;
    foresight.run(1_000 * second, () -> history.segments());
    training.spend(nanos, foresight::train);
    List<SegmentMeasure> measures = new ArrayList<>();
    for (int segment = 0; segment < asked.length; segment++) {
      long commands = Math.round(commandsPerSecond(segment, second));
      DemandCount before = asked[segment];
      asked[segment] =
          new DemandCount(
              before.reads() + commands,
              before.writes() + commands / 10,
              0,
              0,
              before.bytesIn() + 30 * commands,
              before.bytesOut() + 100 * commands,
              before.bytesWritten() + 10 * commands);
      measures.add(
          new SegmentMeasure(segment, true, 1_000, 1 << 20, 0, 0, KeyShares.NONE, asked[segment]));
    }
    load.take(
        SIZE,
        new MachineReading(nanos, nanos, 1 << 30, 1 << 30, 1_000_000 * second),
        List.of(
            new LoopMeasure(
                nanos,
                1_000 * second,
                nanos / 2,
                0,
                0,
                measures,
                List.of(),
                ChainSummary.NONE,
                new TreeMap<>())),
        new long[LatencyBuckets.BOUNDED + 1]);
  }

  /** How many segments it has an opinion of. */
  long foreseen() {
    return IntStream.range(0, asked.length)
        .filter(segment -> foresight.of(segment).stream().anyMatch(each -> each.demand() != null))
        .count();
  }

  /** In how many of their forecasts the network counts that learns from all of them. */
  long helpedByNetwork() {
    return IntStream.range(0, asked.length)
        .filter(segment ->
            foresight.networkShares(segment).values().stream().anyMatch(share -> share > 0))
        .count();
  }
}
