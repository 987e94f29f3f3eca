package io.starling.chaos.evaluation.policies;

import io.starling.chaos.evaluation.balance.Workload;
import io.starling.forecast.model.ShortTermModel.Prediction;
import io.starling.node.control.forecast.ForecasterSettings;
import io.starling.node.control.forecast.NodeForecaster;
import io.starling.node.control.health.SegmentRisks;
import io.starling.node.history.LoadHistoryStore;
import io.starling.node.load.DemandCount;
import io.starling.node.load.KeyShares;
import io.starling.node.load.ObservedSegment;
import io.starling.node.load.SegmentMeasure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Forecasts a workload with the server's {@link NodeForecaster}, fed through a {@link
 * LoadHistoryStore}.
 *
 * <p>Fitting models is expensive, so three things differ from a real cluster. A segment is forecast
 * by one fixed node, and all members use that result. Long-term forecasts are renewed hourly, which
 * is their resolution, instead of every 15 minutes. The recurrent network is not trained.
 */
final class SimulatedForecaster implements Workload {
  private static final int MINUTE = 60;
  private static final int HOUR = 3600;
  static final ForecasterSettings SETTINGS =
      new ForecasterSettings(Duration.ofHours(1), Duration.ofHours(1));

  /**
   * With the forecaster's start-up delay, rounds begin 7 minutes past the hour: the mean delay of a
   * server.
   */
  private static final int HEAD_START_SECONDS = HOUR + 5 * MINUTE;

  /** History is recorded by the minute for as long as a server keeps minutes. */
  private static final int DETAILED_SECONDS = 48 * HOUR;

  private final SizedLoads loads;
  private final int historyFromSecond;
  private final int nodeCount;
  private long nowMillis;
  private final TreeMap<Integer, Node> nodes = new TreeMap<>();
  private final List<Node> bySegment = new ArrayList<>();

  private record Node(LoadHistoryStore history, NodeForecaster forecaster) {
    static Node create() {
      LoadHistoryStore history = new LoadHistoryStore();
      return new Node(
          history, new NodeForecaster(history, SETTINGS, new SegmentRisks(), segment -> List.of()));
    }
  }

  /** The history and the run must begin on the hour. */
  SimulatedForecaster(SizedLoads loads, int historyFromSecond, int nodeCount) {
    this.nodeCount = nodeCount;
    this.loads = loads;
    this.historyFromSecond = historyFromSecond;
  }

  @Override
  public double cores(int segment, int second) {
    return loads.at(segment, second);
  }

  @Override
  public void begin(int second) {
    nowMillis = second * 1000L;
    if (nodes.isEmpty()) {
      for (int segment = 0; segment < loads.segments(); segment++) {
        bySegment.add(nodes.computeIfAbsent(segment % nodeCount, index -> Node.create()));
      }
      replayHistory(second);
    }
    step(second);
  }

  private void replayHistory(int until) {
    int second = historyFromSecond;
    while (second + MINUTE < until - HEAD_START_SECONDS) {
      int length = second < until - DETAILED_SECONDS ? HOUR : MINUTE;
      record(second, second + length);
      second += length;
    }
    for (second += MINUTE; second < until; second += MINUTE) {
      step(second);
    }
  }

  private void step(int second) {
    record(second - MINUTE, second);
    for (Node node : nodes.values()) {
      // A call forecasts at least three segments; a round should end within about a minute.
      for (int calls = 1 + node.history().segments().size() / 3; calls > 0; calls--) {
        node.forecaster().run(second * 1000L, node.history()::segments);
      }
    }
  }

  private void record(int from, int to) {
    for (int segment = 0; segment < loads.segments(); segment++) {
      double coreSeconds = 0;
      for (int second = from + MINUTE / 2; second < to; second += MINUTE) {
        coreSeconds += MINUTE * loads.at(segment, second);
      }
      long commands = Math.round(coreSeconds * COMMANDS_PER_CORE);
      bySegment
          .get(segment)
          .history()
          .observed(
              new ObservedSegment(
                  measure(segment, 0),
                  measure(segment, commands),
                  coreSeconds,
                  to - from,
                  to * 1000L));
    }
  }

  private static SegmentMeasure measure(int segment, long commands) {
    return new SegmentMeasure(
        segment, true, 0, 0, 0, 0, KeyShares.NONE, new DemandCount(commands, 0, 0, 0, 0, 0, 0));
  }

  @Override
  public List<Duration> horizons() {
    return SETTINGS.decided();
  }

  @Override
  public List<Prediction> forecast(int segment) {
    return bySegment.get(segment).forecaster().predict(segment, nowMillis).stream()
        .map(each ->
            new Prediction(
                each.persistence(),
                each.offset() / COMMANDS_PER_CORE,
                each.deviation() / COMMANDS_PER_CORE))
        .toList();
  }
}
