package io.starling.node.dimensions;

import io.starling.forecast.calendar.KnownEvent;
import io.starling.forecast.calendar.SeenEffect;
import io.starling.node.events.EventTarget;
import io.starling.node.keypattern.DimensionValue;
import io.starling.node.keypattern.KeyPattern;
import io.starling.node.keypattern.KeyPatterns;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * One node's view of the cluster's load by dimension. In every step, its driver calls {@link
 * #endStep}, collects the results from all nodes, and passes them to {@link #record}.
 */
public final class DimensionTracker {
  /**
   * A former primary is required this long: for its last step, and until clients have caught up.
   */
  private static final long REQUIRED_MILLIS = 2 * StepCounts.STEP_MILLIS;

  private final KeyPatterns patterns;
  private final int segmentCount;
  private final NodeCounter counter;
  private final TrackedValues values;
  private final SegmentShares shares;
  private final Map<NodeId, Long> primaryAtMillis = new TreeMap<>();
  private EventSchedule schedule = EventSchedule.EMPTY;
  private List<EventSchedule.Period> periods = List.of();
  private SegmentEvents segmentEvents = SegmentEvents.NONE;
  private long edition;
  private long endMillis;
  private boolean complete;

  public DimensionTracker(KeyPatterns patterns, int segmentCount) {
    this.patterns = patterns;
    this.segmentCount = segmentCount;
    this.counter = new NodeCounter(patterns);
    this.values = new TrackedValues(patterns.dimensions());
    this.shares = new SegmentShares(segmentCount);
  }

  /** Creates the sampler of an event loop. */
  public DimensionSampler newSampler() {
    return counter.newSampler();
  }

  /** Returns this node's counts since the last call, and begins a step with these events. */
  public StepCounts endStep(double seconds, EventSchedule next) {
    if (!next.equals(schedule)) {
      schedule = next;
      periods = next.periods();
      edition++;
    }
    Set<DimensionValue> pinned = schedule.events().keySet();
    values.select(pinned);
    return counter.endStep(seconds, () -> new Tally(values.keys(), pinned, segmentCount));
  }

  /**
   * Notes the nodes that lead a segment. Called in every step, also in one that is not recorded.
   */
  public void notePrimaries(Collection<NodeId> primaries, long stepEndMillis) {
    primaries.forEach(node -> primaryAtMillis.put(node, stepEndMillis));
    primaryAtMillis.values().removeIf(millis -> Math.abs(stepEndMillis - millis) > REQUIRED_MILLIS);
  }

  /**
   * Adds up a step. If a recent primary has no usable counts, the histories get a gap, not a dip.
   */
  public void record(Map<NodeId, StepCounts> answers, long stepEndMillis) {
    Map<NodeId, StepCounts> parts = new TreeMap<>(answers);
    parts.values().removeIf(part -> part.objection(patterns).isPresent());
    endMillis = stepEndMillis;
    complete = !parts.isEmpty() && parts.keySet().containsAll(primaryAtMillis.keySet());
    values.add(parts.values(), endMillis, complete);
    values.select(schedule.events().keySet());
    if (shares.add(parts.values(), schedule, endMillis)) {
      edition++;
    }
    segmentEvents = new SegmentEvents(periods, shares.snapshot(), edition);
  }

  /** The events as they affect segments. The result may be passed to another thread. */
  public SegmentEvents segmentEvents() {
    return segmentEvents;
  }

  public TrackedValues values() {
    return values;
  }

  public EventSchedule schedule() {
    return schedule;
  }

  /** What the events of one kind did to one value. */
  public record ValueEffect(String kind, EventTarget target, SeenEffect effect) {}

  /** Measures what past events without a declared factor did to their values. */
  public List<ValueEffect> seenEffects() {
    List<ValueEffect> seen = new ArrayList<>();
    schedule
        .events()
        .forEach((value, events) -> {
          if (!events.stream().allMatch(KnownEvent::isStrengthKnown)) {
            EventTarget target = new EventTarget.Dimension(value.dimension(), value.value());
            values
                .history(value)
                .map(history -> new ValueAnalysis(history, events, endMillis).seenEffects())
                .orElse(Collections.emptySortedMap())
                .forEach((kind, effect) -> seen.add(new ValueEffect(kind, target, effect)));
          }
        });
    return seen;
  }

  /**
   * Fits a forecast for each listed value, which takes milliseconds each.
   *
   * @param dimensions some of the configured ones
   * @param limit the number of values of each
   */
  public DimensionsReport report(List<String> dimensions, int limit, Duration ahead) {
    ReportBuilder builder = new ReportBuilder(values, schedule, segmentEvents, endMillis, complete);
    return new DimensionsReport(
        patterns.patterns().stream().map(KeyPattern::toString).toList(),
        complete,
        ahead.toSeconds(),
        ValueAnalysis.LEVEL,
        dimensions.stream().map(name -> builder.build(name, limit, ahead)).toList());
  }
}
