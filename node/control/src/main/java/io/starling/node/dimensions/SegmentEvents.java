package io.starling.node.dimensions;

import io.starling.forecast.calendar.KnownEvent;
import io.starling.node.control.forecast.Announcements;
import io.starling.node.keypattern.DimensionValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Translates events on values into events on segments. Immutable.
 *
 * <p>A value with share s and factor f multiplies a segment's load by 1 + s(f - 1). Values of one
 * dimension have no key in common, so their increases add. Different dimensions are taken to be
 * independent, and their factors multiply.
 */
public final class SegmentEvents implements Announcements {
  /** The kind of all translated events. It reveals no value. */
  public static final String KIND = "key dimension";

  public static final SegmentEvents NONE =
      new SegmentEvents(List.of(), Collections.emptySortedMap(), 0);

  private static final double CHANGE_MIN = 0.01;
  private static final double FACTOR_MIN = 0.001;
  private static final double FACTOR_MAX = 1e6;

  private final List<EventSchedule.Period> periods;
  private final SortedMap<DimensionValue, float[]> shares;
  private final long edition;

  SegmentEvents(
      List<EventSchedule.Period> periods, SortedMap<DimensionValue, float[]> shares, long edition) {
    this.periods = periods;
    this.shares = shares;
    this.edition = edition;
  }

  @Override
  public List<KnownEvent> of(int segment) {
    return of(segment, Long.MIN_VALUE, Long.MAX_VALUE);
  }

  @Override
  public List<KnownEvent> of(int segment, long fromMillis, long untilMillis) {
    List<KnownEvent> events = new ArrayList<>();
    for (EventSchedule.Period period :
        periods.subList(firstEndingAfter(fromMillis), periods.size())) {
      if (period.fromMillis() > untilMillis) {
        break;
      }
      Map<String, Double> increases = new TreeMap<>();
      period
          .factors()
          .forEach((value, factor) ->
              increases.merge(
                  value.dimension(), share(value, segment) * (factor - 1), Double::sum));
      double factor = 1;
      for (double increase : increases.values()) {
        factor *= Math.clamp(1 + increase, FACTOR_MIN, FACTOR_MAX);
      }
      if (Math.abs(factor - 1) >= CHANGE_MIN) {
        events.add(new KnownEvent(KIND, period.fromMillis(), period.toMillis(), factor));
      }
    }
    return events;
  }

  @Override
  public long edition() {
    return edition;
  }

  /** The periods are in order and do not overlap. */
  private int firstEndingAfter(long millis) {
    int found =
        Collections.binarySearch(
            periods,
            new EventSchedule.Period(millis, millis, Collections.emptySortedMap()),
            Comparator.comparingLong(EventSchedule.Period::toMillis));
    return found >= 0 ? found + 1 : -found - 1;
  }

  private double share(DimensionValue value, int segment) {
    float[] bySegment = shares.get(value);
    return bySegment == null ? 0 : bySegment[segment];
  }

  /** The segments that a pinned value uses, largest share first. */
  Stream<DimensionsReport.SegmentShare> segmentsOf(DimensionValue value) {
    float[] bySegment = shares.getOrDefault(value, new float[0]);
    return IntStream.range(0, bySegment.length)
        .mapToObj(segment ->
            new DimensionsReport.SegmentShare(segment, Math.rint(1e3 * bySegment[segment]) / 1e3))
        .filter(each -> each.share() > 0)
        .sorted(Comparator.comparingDouble(DimensionsReport.SegmentShare::share).reversed());
  }
}
