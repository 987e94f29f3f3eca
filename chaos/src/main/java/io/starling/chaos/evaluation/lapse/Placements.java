package io.starling.chaos.evaluation.lapse;

import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Who led which segment in the course of the day, and so how early a cluster was prepared for its
 * peak. Safe for use by many threads.
 */
final class Placements {
  private final PlayedLoad load;
  private final double linesAtPeak;
  private final ConcurrentSkipListMap<Double, List<String>> seen = new ConcurrentSkipListMap<>();

  /**
   * @param linesAtPeak how many lines the whole load fills when most is asked
   */
  Placements(PlayedLoad load, double linesAtPeak) {
    this.load = load;
    this.linesAtPeak = linesAtPeak;
  }

  /**
   * @param second of the record, by which it was seen
   * @param primaries by segment
   */
  void add(double second, List<String> primaries) {
    seen.put(second, List.copyOf(primaries));
  }

  /**
   * How much of its line the busiest node would fill at the peak of the day, had nothing moved from
   * so many played minutes before it on; empty if that time or the peak was not played.
   */
  OptionalDouble atPeakAsPlaced(int minutesBefore) {
    int peak = load.peakSecond();
    Map.Entry<Double, List<String>> then = seen.floorEntry(peak - 60.0 * minutesBefore);
    if (then == null || seen.lastKey() < peak) {
      return OptionalDouble.empty();
    }
    return IntStream.range(0, load.segments())
        .boxed()
        .collect(
            Collectors.groupingBy(
                then.getValue()::get,
                Collectors.summingDouble(segment -> load.share(segment, peak))))
        .values()
        .stream()
        .mapToDouble(share -> share * linesAtPeak)
        .max();
  }
}
