package io.starling.node.control.outlook;

import static io.starling.forecast.shed.Outlook.RATES;

import io.starling.forecast.model.ShortTermModel.Prediction;
import io.starling.forecast.shed.Outlook;
import io.starling.gossip.status.LoadOutlook;
import io.starling.gossip.status.Resources;
import io.starling.node.load.Demand;
import io.starling.node.load.SegmentLoad;
import io.starling.node.load.SegmentUse;
import io.starling.node.load.WorkCost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the load of this node and its segments. The present level is the mean since the last
 * level shift, over at most 20 seconds. The node's total is the sum over its segments, so a move
 * shows in it at once.
 */
public final class OutlookTracker {
  private static final double WINDOW_SECONDS = 20;

  /** Rates are incomplete for this long after a segment has changed its role. */
  private static final double WARM_UP_SECONDS = 3;

  /** Measured rates are five-second averages, and need this long to arrive at a new level. */
  private static final double SETTLING_SECONDS = 10;

  /** In cores; about ten reads a second. Less work has no meaningful price. */
  private static final double WORK_MIN = 1e-4;

  private static final int CPU = 0;

  private final List<Duration> horizons;
  private final RateStatistics[] statistics = new RateStatistics[RATES];
  private @Nullable Segment[] byNumber = new @Nullable Segment[0];
  private List<Segment> segments = List.of();
  private Resources capacity = Resources.NONE;
  private Outlook total = Outlook.ZERO;
  private double workPrice;
  private double sinceShiftSeconds = Double.POSITIVE_INFINITY;
  private boolean hasShed;
  private boolean dropped;
  private @Nullable Duration untilEvent;
  private long updatedNanos;
  private double untilCheckpoint;

  private static final class Segment {
    final int number;
    final boolean primary;
    final SegmentLevel[] rates = new SegmentLevel[RATES];
    final CpuForecast cpu = new CpuForecast();
    SegmentForecast forecast = SegmentForecast.NONE;

    /** The seconds that the level covers; negative while it just follows the measurements. */
    double age = -WARM_UP_SECONDS;

    double measuredSeconds;
    double reads;
    double writes;

    Segment(int number, boolean primary) {
      this.number = number;
      this.primary = primary;
      Arrays.setAll(rates, rate -> new SegmentLevel());
    }

    void take(SegmentForecast latest) {
      Demand one = latest.perCommand().demand();
      double ownPart = one.reads() + writesOf(one);
      forecast = ownPart > 0 ? latest.at((reads + writes) / ownPart) : latest;
    }

    Prediction prediction(int horizon) {
      List<Prediction> all = forecast.predictions();
      return horizon < all.size() ? all.get(horizon) : Prediction.UNCHANGED;
    }

    /** The {@link #mean}, with what a backup saves on a rise of writes. */
    double expected(int horizon, int rate, boolean asBackup) {
      double mean = mean(horizon, rate, asBackup);
      double level = level(rate, asBackup);
      if (rate != CPU || mean <= level || (primary && !asBackup)) {
        return mean;
      }
      double writesThen = demandThen(horizon, writes, OutlookTracker::writesOf);
      double saved = 1 - WriteGroups.costShare(writes, writesThen);
      if (!primary && saved > 0) {
        double moreReads = Math.max(0, demandThen(horizon, reads, Demand::reads) - reads);
        saved *= (writesThen - writes) / (writesThen - writes + moreReads);
      }
      return mean - (mean - level) * saved;
    }

    private double demandThen(int horizon, double now, ToDoubleFunction<Demand> part) {
      Prediction prediction = prediction(horizon);
      return prediction.persistence() * now
          + prediction.offset() * part.applyAsDouble(forecast.perCommand().demand())
          + (horizon < forecast.added().size()
              ? part.applyAsDouble(forecast.added().get(horizon).demand())
              : 0);
    }

    double level(int rate, boolean asBackup) {
      return asBackup ? rates[rate].backupLevel : rates[rate].level;
    }

    double price(int rate, boolean asBackup) {
      SegmentUse command = forecast.perCommand();
      return amount(asBackup || !primary ? command.asBackup() : command.here(), rate);
    }

    double mean(int horizon, int rate, boolean asBackup) {
      Prediction prediction = prediction(horizon);
      double level = level(rate, asBackup);
      double price = price(rate, asBackup);
      double usual =
          rate == CPU
              ? cpu.mean(level, price, prediction)
              : Math.max(0, prediction.persistence() * level + price * prediction.offset());
      if (horizon >= forecast.added().size()) {
        return usual;
      }
      SegmentUse added = forecast.added().get(horizon);
      return usual + amount(asBackup || !primary ? added.asBackup() : added.here(), rate);
    }
  }

  public OutlookTracker(List<Duration> horizons) {
    this.horizons = List.copyOf(horizons);
    Arrays.setAll(statistics, rate -> new RateStatistics());
  }

  /** Takes a new measurement and the current forecasts. Call it every few seconds or more often. */
  public void update(
      Resources capacity,
      List<SegmentLoad> loads,
      IntFunction<SegmentForecast> forecasts,
      long nowNanos) {
    double seconds =
        segments.isEmpty()
            ? 1
            : Math.clamp((nowNanos - updatedNanos) / 1e9, 1e-3, SETTLING_SECONDS);
    this.updatedNanos = nowNanos;
    this.capacity = capacity;
    retain(loads);
    boolean shifted = detectShift(loads, seconds) || dropped;
    dropped = false;
    boolean shifting = shifted || Arrays.stream(statistics).anyMatch(RateStatistics::mayShift);
    sinceShiftSeconds = shifting ? 0 : sinceShiftSeconds + seconds;
    for (int i = 0; i < loads.size(); i++) {
      Segment segment = segments.get(i);
      segment.age = shifted ? -SETTLING_SECONDS : Math.min(WINDOW_SECONDS, segment.age + seconds);
      segment.measuredSeconds += seconds;
      double weight = seconds / Math.max(seconds, segment.age);
      Resources asBackup = loads.get(i).recent().asBackup();
      for (int rate = 0; rate < RATES; rate++) {
        segment.rates[rate].average(amount(asBackup, rate), weight);
      }
      Demand demand = loads.get(i).recent().demand();
      segment.reads += weight * (demand.reads() - segment.reads);
      segment.writes += weight * (writesOf(demand) - segment.writes);
      segment.take(forecasts.apply(segment.number));
      double work = WorkCost.work(demand, segment.primary).here();
      segment.cpu.average(segment.rates[CPU], segment.forecast.marginalShare(), work, weight);
      segment.cpu.hold(
          segment.expected(0, CPU, /* asBackup= */ false),
          segment.expected(0, CPU, /* asBackup= */ true),
          seconds);
    }
    untilCheckpoint -= seconds;
    if (untilCheckpoint <= 0) {
      untilCheckpoint = RateStatistics.CHECKPOINT_SECONDS;
      checkpoint();
    }
    total = sum(segments, /* asBackup= */ false);
    workPrice = price();
  }

  /** A steady load has ended: the levels begin anew with the next measurement. */
  public void loadDropped() {
    dropped = true;
  }

  /** The movable load of this node. */
  public Outlook total() {
    return total;
  }

  /** The load of a segment in its current role, or as a backup; zero if it is not measured. */
  public Outlook of(int number, boolean asBackup) {
    Segment segment = find(number);
    return segment == null ? Outlook.ZERO : sum(List.of(segment), asBackup);
  }

  /** Whether a forecast rise of a tenth of the CPU capacity has become due within this time. */
  public boolean hasRiseBegunWithin(Duration time) {
    double cores = 0;
    for (Segment segment : segments) {
      cores += segment.cpu.dueWithin((double) time.toSeconds());
    }
    return cores > 0.1 * capacity.cpu();
  }

  /** Sets the time until the next announced event; null if there is none. */
  public void setUntilEvent(@Nullable Duration untilEvent) {
    this.untilEvent = untilEvent;
  }

  public boolean beginsEventWithin(Duration time) {
    return untilEvent != null && untilEvent.compareTo(time) <= 0;
  }

  /** Whether the last measurement had this segment in this role. */
  public boolean holds(int number, boolean primary) {
    Segment segment = find(number);
    return segment != null && segment.primary == primary;
  }

  /** Whether the level of a rate has shifted within this time, or seemed to begin to. */
  public boolean hasShiftedWithin(Duration time) {
    return sinceShiftSeconds < (double) time.toSeconds();
  }

  /** Whether a jump of the load within the last hour was over in less than a minute. */
  public boolean isBursty() {
    for (RateStatistics rate : statistics) {
      if (rate.bursts.isBursty()) {
        return true;
      }
    }
    return false;
  }

  /** See {@link LoadOutlook#hasShed}. */
  public void setHasShed(boolean hasShed) {
    this.hasShed = hasShed;
  }

  /** The total, for gossip. */
  public LoadOutlook report() {
    return new LoadOutlook(
        ReportedOutlook.encode(total, horizons),
        /* backedOff= */ false,
        hasShed,
        "",
        (float) workPrice);
  }

  /** See {@link LoadOutlook#workPrice}. */
  public double workPrice() {
    return workPrice;
  }

  private double price() {
    double cores = 0;
    double work = 0;
    for (Segment segment : segments) {
      cores += segment.cpu.marginalLevel();
      work += segment.cpu.workLevel();
    }
    return work > WORK_MIN ? cores / work : 0;
  }

  /** A backup counts a segment's writes as appends. */
  private static double writesOf(Demand demand) {
    return demand.writes() + demand.appends();
  }

  private @Nullable Segment find(int number) {
    return number < byNumber.length ? byNumber[number] : null;
  }

  private void retain(List<SegmentLoad> loads) {
    boolean same = loads.size() == segments.size();
    for (int i = 0; same && i < loads.size(); i++) {
      same =
          loads.get(i).segment() == segments.get(i).number
              && loads.get(i).primary() == segments.get(i).primary;
    }
    if (same) {
      return;
    }
    segments = new ArrayList<>(loads.size());
    for (SegmentLoad load : loads) {
      Segment known = find(load.segment());
      segments.add(
          known != null && known.primary == load.primary()
              ? known
              : new Segment(load.segment(), load.primary()));
    }
    byNumber =
        new @Nullable Segment[1 + loads.stream().mapToInt(SegmentLoad::segment).max().orElse(0)];
    segments.forEach(segment -> byNumber[segment.number] = segment);
  }

  private boolean detectShift(List<SegmentLoad> loads, double seconds) {
    boolean shifted = false;
    for (int rate = 0; rate < RATES; rate++) {
      double residual = 0;
      double change = 0;
      for (int i = 0; i < loads.size(); i++) {
        Segment segment = segments.get(i);
        SegmentLevel series = segment.rates[rate];
        double latest = amount(loads.get(i).recent().here(), rate);
        if (segment.measuredSeconds > WARM_UP_SECONDS) {
          change += latest - series.latest;
          residual += segment.age >= 0 ? latest - series.level : 0;
        }
        series.latest = latest;
      }
      double available = amount(capacity, rate);
      if (available > 0) {
        statistics[rate].bursts.observe(change / available, seconds);
        if (statistics[rate].observe(residual, available, seconds)) {
          statistics[rate].bursts.shifted(residual / available);
          shifted = true;
        }
      }
    }
    return shifted;
  }

  private void checkpoint() {
    for (int rate = 0; rate < RATES; rate++) {
      int index = rate;
      statistics[rate].checkpoint(segments.stream().map(segment -> segment.rates[index]).toList());
    }
    for (Segment segment : segments) {
      Outlook outlook = sum(List.of(segment), /* asBackup= */ false);
      for (int rate = 0; rate < RATES; rate++) {
        segment.rates[rate].predicted = outlook.mean(1, rate);
      }
    }
  }

  /** Segments err together, so their variances are scaled to add up to that of the total. */
  private Outlook sum(List<Segment> parts, boolean asBackup) {
    double[] means = new double[(1 + horizons.size()) * RATES];
    double[] variances = new double[means.length];
    for (Segment segment : parts) {
      for (int rate = 0; rate < RATES; rate++) {
        double level = segment.level(rate, asBackup);
        double average = segment.price(rate, asBackup);
        double price = rate == CPU ? segment.cpu.marginal(average) : average;
        means[rate] += level;
        for (int i = 0, at = RATES + rate; at < means.length; i++, at += RATES) {
          double error = price * segment.prediction(i).deviation();
          double floor = rate == CPU && i == 0 ? segment.cpu.floor(asBackup) : 0;
          means[at] += Math.max(floor, segment.expected(i, rate, asBackup));
          variances[at] += statistics[rate].errorCorrelation() * error * error;
        }
      }
    }
    return Outlook.of(means, variances);
  }

  /** In the order of {@link io.starling.forecast.shed.Resource#RATES}. */
  private static double amount(Resources amounts, int rate) {
    return rate == 0 ? amounts.cpu() : rate == 1 ? amounts.network() : amounts.diskIo();
  }
}
