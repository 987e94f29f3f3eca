package io.starling.node.control;

import io.starling.forecast.model.ShortTermModel.Prediction;
import io.starling.node.chains.RelatedSegments;
import io.starling.node.control.forecast.Announcements;
import io.starling.node.control.forecast.ForecasterSettings;
import io.starling.node.control.forecast.NodeForecaster;
import io.starling.node.control.health.SegmentRisks;
import io.starling.node.control.outlook.OutlookTracker;
import io.starling.node.control.outlook.SegmentForecast;
import io.starling.node.history.LoadHistoryStore;
import io.starling.node.load.LoadTracker;
import io.starling.node.load.NodeLoad;
import io.starling.node.load.RequestPrices;
import io.starling.node.load.SegmentLoad;
import io.starling.node.load.SegmentUse;
import io.starling.node.replication.protocol.Now;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The measured load of this node, its history and its forecast. {@link #load} and the rates may be
 * read from any thread.
 */
public final class LoadMonitor {
  /** An event loop that lags more is overloaded. */
  private static final double LAG_MILLIS_MAX = 250;

  /**
   * Of the CPU capacity. Above it, fitting forecasts would take the time of requests and leases.
   */
  private static final double FITTING_CPU_MAX = 0.9;

  private final LoadHistoryStore history = new LoadHistoryStore();
  private final NodeForecaster forecaster;
  private final LoadTracker tracker;
  private @Nullable LoadSample previous;
  private @Nullable Now skippedAt;
  private volatile float operationsPerSecond;

  LoadMonitor(ForecasterSettings settings, Announcements announcements) {
    SegmentRisks risks = new SegmentRisks();
    this.forecaster = new NodeForecaster(history, settings, risks, announcements);
    this.tracker =
        new LoadTracker(
            observed -> {
              history.observed(observed);
              risks.observed(observed);
            },
            forecaster);
  }

  /** Turns counters into rates and appends them to the history. */
  void measure(LoadSample sample) {
    if (previous != null) {
      double seconds = (sample.machine().atNanos() - previous.machine().atNanos()) / 1e9;
      operationsPerSecond =
          (float) ((sample.commands() - previous.commands()) / Math.max(1e-3, seconds));
    }
    previous = sample;
    tracker.measure(sample.capacity(), sample.machine(), sample.loops(), sample.latencyCounts());
    forecaster.pause(load().used().cpu() > FITTING_CPU_MAX * load().capacity().cpu());
  }

  /** See {@link LoadTracker#receivingCopy}. */
  void receivingCopy() {
    tracker.receivingCopy();
  }

  /** Refreshes the forecasts that are due and updates {@link #load}. */
  void forecast(Now now) {
    forecaster.run(now.wallMillis(), this::primaries);
    tracker.project();
  }

  /** Replaces {@link #forecast} and {@link #estimate}: the segments keep their last figures. */
  void forecastWhileIdle(Now now) {
    forecaster.run(now.wallMillis(), this::primaries);
    tracker.projectNode();
    skippedAt = now;
  }

  /**
   * Call it before {@link #forecast}, so that new load is not taken to have lasted for those
   * rounds.
   */
  void estimateSkippedRounds(OutlookTracker outlook) {
    if (skippedAt != null) {
      estimate(outlook, skippedAt);
    }
  }

  /** Whether a local primary had a command in the last interval. */
  boolean servesCommands() {
    return tracker.commandsPerSecond() > 0;
  }

  /** Passes the latest measurement and forecasts to the balancer's estimate. */
  void estimate(OutlookTracker outlook, Now now) {
    skippedAt = null;
    outlook.update(
        load().capacity(),
        load().segments(),
        segment -> forecastOf(segment, now.wallMillis()),
        now.monotonicNanos());
    outlook.setUntilEvent(forecaster.untilNextEvent(now.wallMillis()).orElse(null));
  }

  private SegmentForecast forecastOf(int segment, long wallMillis) {
    SegmentUse command = tracker.price(segment, forecaster.typicalCommand(segment));
    List<Prediction> predictions = forecaster.predict(segment, wallMillis);
    return new SegmentForecast(
        predictions,
        command,
        tracker.marginalShare(segment, command.demand()),
        forecaster.added(segment, predictions, wallMillis).stream().map(prices()::use).toList(),
        forecaster.baseline(segment));
  }

  /**
   * The most cores that a segment is forecast to need at a horizon of the moves; 0 without a
   * forecast.
   */
  public double forecastCores(SegmentLoad load, long wallMillis) {
    int segment = load.segment();
    SegmentForecast forecast = forecastOf(segment, wallMillis);
    // Forecasts and their price are in commands of all copies, of which this node serves a part.
    double ownPart = forecast.perCommand().demand().commands();
    double own = Math.min(load.ofMinute().demand().commands(), load.recent().demand().commands());
    double commands = ownPart > 0 ? own / ownPart : 0;
    double peak = forecaster.peakCommands(segment, commands, wallMillis);
    return (Math.min(peak, commands) + forecast.marginalShare() * Math.max(0, peak - commands))
            * forecast.perCommand().here().cpu()
        + forecast.added().stream().mapToDouble(use -> use.here().cpu()).max().orElse(0);
  }

  private SortedSet<Integer> primaries() {
    return load().segments().stream()
        .filter(SegmentLoad::primary)
        .map(SegmentLoad::segment)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * Whether this node is too busy to accept more load. The sender checks the loop that would get
   * it.
   */
  boolean isBusy(double threshold) {
    NodeLoad now = load();
    return now.used().cpu() > threshold * now.capacity().cpu()
        || now.utilisation().network() > threshold
        || now.used().diskIoUtilisation(now.capacity()) > threshold
        || now.loopLagMillis() > LAG_MILLIS_MAX;
  }

  /** Sets which segments the clients of all nodes use together. */
  public void relate(RelatedSegments related) {
    tracker.relate(related);
  }

  public NodeForecaster forecaster() {
    return forecaster;
  }

  public LoadHistoryStore history() {
    return history;
  }

  /** The current and forecast load. */
  public NodeLoad load() {
    return tracker.load();
  }

  /** What further reads and writes cost. */
  public RequestPrices prices() {
    return tracker.prices();
  }

  /** The CPU time of the smallest command. */
  public double unitSeconds() {
    return tracker.unitSeconds();
  }

  /** The command rate of this node's clients over the last interval. */
  public float operationsPerSecond() {
    return operationsPerSecond;
  }

  /** The command rate of the local primaries over the last interval. */
  public double servedPerSecond() {
    return tracker.commandsPerSecond();
  }

  /** The higher of {@link #operationsPerSecond} and the command rate of the local primaries. */
  public double commandsPerSecond() {
    return Math.max(operationsPerSecond, tracker.commandsPerSecond());
  }
}
