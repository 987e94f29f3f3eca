package io.starling.chaos.scenario.hotspot;

import io.starling.chaos.harness.traffic.LoadScore;
import io.starling.chaos.harness.traffic.SecondReport;
import io.starling.chaos.harness.traffic.Timeline;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One hot spot. The figures of requests leave out the lead; those of moves include it.
 *
 * @param reliefSeconds null if the hot spot was never relieved
 * @param failures the failed requests by error code
 * @param timeline the hot spot begins at second 0, so the seconds of the lead are negative
 */
public record PhaseReport(
    String phase,
    int seconds,
    int slowSeconds,
    @Nullable Integer reliefSeconds,
    double p50Millis,
    double p99Millis,
    long answered,
    long failed,
    Map<String, Long> failures,
    Lead lead,
    Moved moved,
    List<SecondReport> timeline) {
  /** The base load before a hot spot, during which the cluster may prepare for it. */
  public record Lead(int seconds, int slowSeconds, long failed) {}

  /** Roles and copies are net changes: one that moves and returns is not counted. */
  public record Moved(int roles, int copies, long bytes) {}

  public PhaseReport {
    timeline = List.copyOf(timeline);
  }

  static PhaseReport of(String phase, LoadScore before, LoadScore during, Moved moved) {
    Timeline lead = new Timeline(before.timeline());
    Timeline hot = new Timeline(during.timeline());
    return new PhaseReport(
        phase,
        hot.seconds().size(),
        hot.slowSeconds(),
        hot.reliefSeconds().stream().boxed().findFirst().orElse(null),
        during.millis(50),
        during.millis(99),
        hot.answered(),
        hot.failed(),
        during.failures(),
        new Lead(lead.seconds().size(), lead.slowSeconds(), lead.failed()),
        moved,
        Stream.concat(lead.seconds().stream(), hot.seconds().stream()).toList());
  }
}
