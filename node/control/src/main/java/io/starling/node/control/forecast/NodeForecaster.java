package io.starling.node.control.forecast;

import io.starling.forecast.calendar.EventEffects;
import io.starling.forecast.calendar.KnownEvent;
import io.starling.forecast.calendar.SeenEffect;
import io.starling.forecast.foresight.NodeCredit;
import io.starling.forecast.history.LoadHistory;
import io.starling.forecast.history.SegmentQuantity;
import io.starling.forecast.interval.ErrorPool;
import io.starling.forecast.model.ShortTermModel.Prediction;
import io.starling.forecast.network.SharedNetwork;
import io.starling.node.control.health.SegmentRisks;
import io.starling.node.history.LoadHistoryStore;
import io.starling.node.load.Demand;
import io.starling.node.load.Expectations;
import io.starling.node.load.ExpectedDemand;
import io.starling.node.load.ReadSplit;
import io.starling.node.load.RequestRate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Forecasts the load of this node's segments in rounds, a few segments per second, since each fit
 * takes milliseconds. After a round the forecasts are validated together and the trusted ones are
 * published. New segments and announced events do not wait for the next round.
 */
public final class NodeForecaster implements Expectations {
  /** Of one processor, or of a node that has less, for {@link #train}. */
  public static final double TRAINING_SHARE = 0.02;

  /**
   * Of the time between two rounds, what a node lets pass first: when it starts, compiling code and
   * taking copies leave nothing for the future.
   */
  private static final int SHARE_TO_START = 5;

  /** Beyond what is needed to end a round in half the time between two. */
  private static final int MORE = 3;

  /** Repetitions and splits change the events of a segment without a new edition. */
  private static final long EVENTS_KEPT_MILLIS = 10_000;

  private final LoadHistoryStore histories;
  private final ForecasterSettings settings;
  private final SegmentRisks risks;
  private final Announcements announced;
  private final AnnouncedRates rates;
  private final List<Integer> moments;
  private final NodeCredit credit;
  private final ErrorPool pool = new ErrorPool();
  private final SharedNetwork network = new SharedNetwork();
  private final TreeMap<Integer, SegmentForecaster> segments = new TreeMap<>();
  private final TreeSet<Integer> toLookAt = new TreeSet<>();
  private final TreeMap<Integer, List<KnownEvent>> currentEvents = new TreeMap<>();
  private long runMillis;
  private long currentEdition;
  private long eventsReadMillis;
  private boolean paused;
  private long unpausedMillis;
  private boolean round;
  private long reckonedWith;
  private long roundBeganMillis;
  private long firstRunMillis = Long.MAX_VALUE;

  /**
   * @param announced what is known beforehand of a segment, and what was
   */
  public NodeForecaster(
      LoadHistoryStore histories,
      ForecasterSettings settings,
      SegmentRisks risks,
      Announcements announced) {
    this.histories = histories;
    this.settings = settings;
    this.risks = risks;
    this.announced = announced;
    this.rates = new AnnouncedRates(announced, settings);
    this.moments =
        settings.distances().stream().map(distance -> (int) distance.toSeconds()).toList();
    this.credit = new NodeCredit(settings.day());
  }

  /**
   * Stops or resumes fitting. Known forecasts stay, and announced events still count in {@link
   * #predict}. A pause puts fits off by at most one interval.
   */
  public void pause(boolean pause) {
    paused = pause;
  }

  /**
   * Goes on looking; about once a second.
   *
   * @param led segments that this node is the primary of
   */
  public void run(long nowMillis, Supplier<SortedSet<Integer>> led) {
    risks.retain(histories.segments());
    runMillis = nowMillis;
    forgetOutdatedEvents(nowMillis);
    firstRunMillis = Math.min(firstRunMillis, nowMillis);
    boolean starts = nowMillis - firstRunMillis < settings.interval().toMillis() / SHARE_TO_START;
    unpausedMillis = paused ? unpausedMillis : nowMillis;
    boolean waits = paused && nowMillis - unpausedMillis < settings.interval().toMillis();
    if (moments.isEmpty() || starts || waits) {
      return;
    }
    segments.keySet().removeAll(histories.takePastLearned()); // They are judged anew.
    segments.keySet().retainAll(histories.segments());
    toLookAt.retainAll(histories.segments());
    if (toLookAt.isEmpty()) {
      begin(nowMillis);
    }
    long count = MORE + 2_000L * histories.segments().size() / settings.interval().toMillis();
    List<Integer> next = toLookAt.stream().limit(count).toList();
    next.forEach(segment -> look(segment, nowMillis));
    next.forEach(toLookAt::remove);
    if (!next.isEmpty() && toLookAt.isEmpty()) {
      end(nowMillis, led.get());
    }
  }

  private void forgetOutdatedEvents(long nowMillis) {
    long edition = announced.edition();
    if (edition != currentEdition || Math.abs(nowMillis - eventsReadMillis) >= EVENTS_KEPT_MILLIS) {
      currentEvents.clear();
      rates.refresh(nowMillis);
      currentEdition = edition;
      eventsReadMillis = nowMillis;
    }
  }

  private void begin(long nowMillis) {
    toLookAt.addAll(histories.segments());
    long edition = announced.edition();
    round =
        edition != reckonedWith
            || Math.abs(nowMillis - roundBeganMillis) >= settings.interval().toMillis();
    reckonedWith = edition;
    if (round) {
      roundBeganMillis = nowMillis;
    } else {
      toLookAt.removeAll(segments.keySet());
    }
  }

  private void look(int segment, long nowMillis) {
    LoadHistory<SegmentQuantity> history = histories.ofSegment(segment);
    if (history != null && !history.isEmpty()) {
      segments
          .computeIfAbsent(segment, _ -> new SegmentForecaster(settings, pool, network))
          .update(history, announced.of(segment), announced.rates(segment), nowMillis);
    }
  }

  private void end(long nowMillis, SortedSet<Integer> led) {
    if (round) {
      List<SegmentForecaster> own =
          segments.entrySet().stream()
              .filter(each -> led.contains(each.getKey()))
              .map(Map.Entry::getValue)
              .toList();
      credit.update(nowMillis, own.stream().map(SegmentForecaster::foresight).toList());
      reportEventEffects(own);
    }
    segments.values().forEach(SegmentForecaster::conclude);
  }

  /** What an event does to the segments together, each by its load. */
  private void reportEventEffects(List<SegmentForecaster> own) {
    TreeMap<String, SeenEffect> sums = new TreeMap<>();
    TreeMap<String, Double> loads = new TreeMap<>();
    for (SegmentForecaster segment : own) {
      double load = segment.load();
      segment
          .seenEffects()
          .forEach((kind, seen) -> {
            loads.merge(kind, load, Double::sum);
            SeenEffect weighed = new SeenEffect(load * seen.factor(), seen.untilMillis());
            sums.merge(kind, weighed, NodeForecaster::sum);
          });
    }
    sums.forEach((kind, sum) -> {
      double load = loads.getOrDefault(kind, 0.0);
      if (load > 0) {
        announced.seen(kind, new SeenEffect(sum.factor() / load, sum.untilMillis()));
      }
    });
  }

  private static SeenEffect sum(SeenEffect one, SeenEffect other) {
    return new SeenEffect(
        one.factor() + other.factor(), Math.max(one.untilMillis(), other.untilMillis()));
  }

  /**
   * Has the network of this node learn a little from the segments that were looked at last: a tenth
   * of a millisecond of work that can wait.
   *
   * @return false if there is nothing to learn
   */
  public boolean train() {
    return !paused && network.train();
  }

  /**
   * How much the network counts in what is foreseen of a segment, of 1 for all models together, by
   * how many seconds that is ahead; empty if the segment was not looked at yet.
   */
  public SortedMap<Integer, Double> networkShares(int segment) {
    TreeMap<Integer, Double> shares = new TreeMap<>();
    SegmentForecaster known = segments.get(segment);
    if (known != null) {
      List<Double> atMoments = known.networkShares();
      for (int i = 0; i < atMoments.size(); i++) {
        shares.put(moments.get(i), atMoments.get(i));
      }
    }
    return shares;
  }

  /**
   * A segment's commands per second at {@link ForecasterSettings#decided}; empty if unknown. Events
   * count at once, without a fit.
   */
  public List<Prediction> predict(int segment, long nowMillis) {
    SegmentForecaster known = segments.get(segment);
    LoadHistory<SegmentQuantity> history = histories.ofSegment(segment);
    if (moments.isEmpty()) {
      return List.of();
    }
    List<KnownEvent> events = currentEvents.computeIfAbsent(segment, announced::of);
    List<Prediction> fitted =
        known == null || history == null || history.isEmpty()
            ? List.of()
            : known.predict(history, events, rates.of(segment), nowMillis);
    return fitted.isEmpty() && !events.isEmpty()
        ? new ShortTermForecaster(settings.decided())
            .predict(null, EventEffects.unfitted(events), nowMillis)
        : fitted;
  }

  /** The commands per second of the last minute that those predictions know; infinite if none. */
  public double baseline(int segment) {
    SegmentForecaster known = segments.get(segment);
    return known == null ? Double.POSITIVE_INFINITY : known.baseline();
  }

  /**
   * The highest of those predictions, given the present commands per second; 0 if there is none.
   */
  public double peakCommands(int segment, double present, long nowMillis) {
    return predict(segment, nowMillis).stream()
        .mapToDouble(each -> each.persistence() * present + each.offset())
        .max()
        .orElse(0);
  }

  /** The reads and writes that events add to each of those predictions; empty if there are none. */
  public List<RequestRate> added(int segment, List<Prediction> predictions, long nowMillis) {
    return rates.missingFrom(predictions, segment, nowMillis);
  }

  /** Whether an event adds reads or writes to any node within the horizon of the moves. */
  public boolean expectsAddedLoad() {
    return rates.isAnyNear();
  }

  /** The time until the next announced event on a segment that was predicted; empty if none. */
  public Optional<Duration> untilNextEvent(long nowMillis) {
    return currentEvents.values().stream()
        .flatMap(List::stream)
        .map(event -> event.fromMillis() - nowMillis)
        .filter(millis -> millis >= 0)
        .min(Long::compare)
        .map(Duration::ofMillis);
  }

  /** The demand of one of a segment's typical commands per second. */
  public Demand typicalCommand(int segment) {
    SegmentForecaster known = segments.get(segment);
    return known == null ? Demand.NONE : known.typicalCommand();
  }

  @Override
  public List<Integer> momentsSeconds() {
    return moments;
  }

  @Override
  public ReadSplit readSplit(int segment) {
    return histories.readSplit(segment);
  }

  @Override
  public double risk(int segment) {
    return risks.of(segment);
  }

  @Override
  public List<ExpectedDemand> of(int segment) {
    SegmentForecaster known = segments.get(segment);
    return rates.addTo(known == null ? settings.nothing() : known.expected(), segment, runMillis);
  }
}
