package io.starling.chaos.evaluation.lapse;

import static io.starling.chaos.report.Decimals.fixed;

import io.starling.chaos.harness.arena.Verdict;
import io.starling.chaos.report.Table;
import io.starling.node.settings.Setting;
import java.util.ArrayList;
import java.util.List;

/**
 * What a day was like with each policy.
 *
 * @param load what was played
 * @param speed played seconds in a second
 * @param lineBytesPerSecond that each node could send to its clients
 */
record DayReport(String load, int speed, long lineBytesPerSecond, List<PolicyDay> days)
    implements Verdict {
  private static final int HOUR_SECONDS = 3_600;

  /** Played minutes before the peak at which it is asked whether a cluster is prepared for it. */
  private static final List<Integer> MINUTES_BEFORE = List.of(120, 60, 30, 15, 0);

  DayReport {
    days = List.copyOf(days);
  }

  /**
   * One run.
   *
   * @param violationSeconds in which one node took more than 80 % of what it had, times such nodes
   * @param moves what the nodes decided
   * @param preparation for the peak, the earliest first; none if that was not played
   */
  record PolicyDay(
      String policy,
      double p50Millis,
      double p99Millis,
      double p999Millis,
      long calls,
      long failures,
      int violationSeconds,
      DayMoves moves,
      List<Prepared> preparation,
      List<Moment> moments) {
    PolicyDay {
      preparation = List.copyOf(preparation);
      moments = List.copyOf(moments);
    }
  }

  /**
   * A second of a run.
   *
   * @param hour of the played day
   * @param busiest use of the busiest node, as a fraction of what it had
   */
  record Moment(double hour, double busiest, double p99Millis) {}

  /**
   * What the peak of the day would have been like had nothing moved from some time before it on.
   *
   * @param busiest use of the busiest node then, as a fraction of what it has
   */
  record Prepared(int minutesBefore, double busiest) {}

  static List<Prepared> preparation(Placements placements) {
    List<Prepared> all = new ArrayList<>();
    for (int minutes : MINUTES_BEFORE) {
      placements.atPeakAsPlaced(minutes).ifPresent(it -> all.add(new Prepared(minutes, it)));
    }
    return all;
  }

  /** Whether looking ahead has helped, where both were played. */
  @Override
  public boolean held() {
    return violations("predictive") <= violations("reactive");
  }

  private int violations(String policy) {
    return days.stream()
        .filter(day -> day.policy().equals(policy))
        .mapToInt(PolicyDay::violationSeconds)
        .findFirst()
        .orElse(0);
  }

  @Override
  public String text() {
    StringBuilder out = new StringBuilder();
    out.append(
        "%s, replayed at %dx, bandwidth %.2f MB/s per node%n%n"
            .formatted(load, speed, lineBytesPerSecond / 1e6));
    Table table =
        new Table(
            "<policy",
            ">violation-s",
            ">p50 ms",
            ">p99 ms",
            ">p99.9 ms",
            ">requests",
            ">failed",
            ">roles",
            ">copies",
            ">early");
    for (PolicyDay day : days) {
      table.row(
          day.policy(),
          day.violationSeconds(),
          fixed(day.p50Millis(), 1),
          fixed(day.p99Millis(), 1),
          fixed(day.p999Millis(), 1),
          day.calls(),
          day.failures(),
          day.moves().roles(),
          day.moves().copies(),
          day.moves().early());
    }
    out.append(table.text()).append(preparationText());
    if (days.stream().anyMatch(day -> day.policy().equals("predictive"))) {
      out.append(
          "%nthe predictive policy forecasts every %d s instead of every %s"
              .formatted(
                  DayPolicy.forecastSeconds(HOUR_SECONDS / speed),
                  Setting.FORECAST_INTERVAL.defaultText()));
    }
    return out.toString().stripTrailing();
  }

  private String preparationText() {
    StringBuilder out = new StringBuilder();
    for (PolicyDay day : days) {
      if (!day.preparation().isEmpty()) {
        out.append("%-10s".formatted(day.policy()));
        for (Prepared then : day.preparation()) {
          out.append("  %3d min: %3.0f %%".formatted(then.minutesBefore(), 100 * then.busiest()));
        }
        out.append(System.lineSeparator());
      }
    }
    return out.isEmpty()
        ? ""
        : ("%nutilisation of the busiest node at the daily peak, given the placement N minutes"
                + " earlier:%n%s")
            .formatted(out);
  }
}
