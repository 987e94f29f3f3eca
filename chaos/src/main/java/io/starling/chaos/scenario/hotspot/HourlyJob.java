package io.starling.chaos.scenario.hotspot;

import io.starling.chaos.harness.traffic.VersionedKeys;
import io.starling.node.admin.SegmentReport;
import io.starling.node.bench.Bench;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * A hot spot that comes for a quarter of every hour.
 *
 * @param next when it begins again
 * @param basePerSecond the load of each of its segments between two runs
 * @param factor by which a run multiplies that
 */
record HourlyJob(Instant next, double basePerSecond, double factor) {
  private static final long PERIOD_SECONDS = Duration.ofHours(1).toSeconds();
  private static final long RUN_SECONDS = Duration.ofMinutes(15).toSeconds();
  private static final Duration HISTORY = Duration.ofDays(2);

  /** The requests of the last two days as CSV, by the minute, with one key for each segment. */
  String log(List<SegmentReport> segments, Instant now) {
    List<String> keys = segments.stream().map(HourlyJob::keyIn).toList();
    Instant end = now.truncatedTo(ChronoUnit.MINUTES);
    StringBuilder csv = new StringBuilder("time,key,count\n");
    for (Instant minute = end.minus(HISTORY);
        minute.isBefore(end);
        minute = minute.plusSeconds(60)) {
      String time = minute.toString();
      long count = requestsIn(minute);
      keys.forEach(key -> csv.append(time + "," + key + "," + count + "\n"));
    }
    return csv.toString();
  }

  private long requestsIn(Instant minute) {
    long from = minute.getEpochSecond() - next.getEpochSecond();
    long hotSeconds =
        LongStream.range(from, from + 60)
            .filter(second -> Math.floorMod(second, PERIOD_SECONDS) < RUN_SECONDS)
            .count();
    return Math.round(basePerSecond * (60 + (factor - 1) * hotSeconds));
  }

  private static String keyIn(SegmentReport segment) {
    int number =
        IntStream.range(0, Integer.MAX_VALUE)
            .filter(each -> VersionedKeys.slotOfNumber(each) >= segment.firstSlot())
            .filter(each -> VersionedKeys.slotOfNumber(each) <= segment.lastSlot())
            .findFirst()
            .orElseThrow();
    return new String(Bench.key(number), StandardCharsets.US_ASCII);
  }
}
