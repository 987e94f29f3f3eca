package io.starling.node.admin;

import io.starling.node.control.preparation.Preparation;
import io.starling.node.text.Quantity;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The answer to an event that was stored.
 *
 * @param message the confirmation
 * @param estimate null if there is none
 */
public record EventAddReport(
    String message, @Nullable Preparation estimate, List<Warning> warnings) {
  private static final long SECONDS_SHOWN_MAX = 120;

  /**
   * Something that the operator should act on.
   *
   * @param code for programs
   * @param text a sentence for people
   */
  public record Warning(String code, String text) {}

  /**
   * When moves can begin.
   *
   * @param secondsLeft until the event starts
   * @param horizonSeconds how far forecasts look ahead
   * @param paused whether an operator has paused the moves
   */
  public record Timing(long secondsLeft, long horizonSeconds, boolean paused) {}

  public EventAddReport {
    warnings = List.copyOf(warnings);
  }

  /** An estimate with the warnings that follow from it, given the threshold of utilisation. */
  public static EventAddReport of(
      String message, Preparation estimate, Timing timing, double threshold) {
    List<Warning> warnings = new ArrayList<>();
    if (estimate.roles() + estimate.copies() > 0) {
      warnOfTime(estimate, timing, warnings);
    }
    warnOfLoad(estimate, threshold, warnings);
    return new EventAddReport(message, estimate, warnings);
  }

  private static void warnOfTime(Preparation estimate, Timing timing, List<Warning> warnings) {
    String needed = time(estimate.noticeSeconds());
    if (timing.paused()) {
      warnings.add(
          new Warning("paused", "Moves are paused, so nothing moves until they are resumed."));
    }
    if (estimate.noticeSeconds() > timing.secondsLeft()) {
      warnings.add(
          new Warning(
              "too_little_time",
              "Too little time: the event starts in %s, and the moves must begin %s before it."
                  .formatted(time(timing.secondsLeft()), needed)));
    } else if (estimate.noticeSeconds() > timing.horizonSeconds()) {
      warnings.add(
          new Warning(
              "too_little_time",
              "Too little time: the moves must begin %s before the event, and forecast-horizon is %s."
                  .formatted(needed, time(timing.horizonSeconds()))));
    }
  }

  private static void warnOfLoad(Preparation estimate, double threshold, List<Warning> warnings) {
    boolean tooFew = estimate.nodesNeeded() > estimate.nodes();
    if (tooFew) {
      warnings.add(
          new Warning(
              "too_few_nodes",
              "Too few nodes: %d are needed to keep %s use below %s, and the cluster has %d."
                  .formatted(
                      estimate.nodesNeeded(),
                      estimate.resource().replace("cpu", "CPU").replace("disk-io", "disk I/O"),
                      percent(threshold),
                      estimate.nodes())));
    }
    if (estimate.heaviestSegment() > threshold) {
      warnings.add(
          new Warning(
              "hot_segment",
              "One segment alone needs %s of a node's CPU. More nodes help only if it can be split."
                  .formatted(percent(estimate.heaviestSegment()))));
    } else if (!tooFew && estimate.complete() && estimate.busiestAfter() > threshold) {
      warnings.add(
          new Warning(
              "uneven",
              "No move is expected to bring the busiest node below %s CPU before the event."
                  .formatted(percent(threshold))));
    }
  }

  /** The report for people, without a final line break. */
  public String text() {
    List<String> lines = new ArrayList<>(List.of(message));
    if (estimate != null) {
      lines.add(moves(estimate));
      lines.add(load(estimate));
    }
    warnings.forEach(warning -> lines.add("Warning: " + warning.text()));
    return String.join("\n", lines);
  }

  private static String moves(Preparation estimate) {
    if (estimate.roles() + estimate.copies() == 0) {
      return "Expected moves: none.";
    }
    String copies =
        estimate.copies() == 0
            ? "no copies"
            : "%s (%s)"
                .formatted(
                    count(estimate.copies(), "copy", "copies"), Quantity.bytes(estimate.bytes()));
    return "Expected moves: %s%s and %s, in %s %s."
        .formatted(
            estimate.complete() ? "" : "at least ",
            count(estimate.roles(), "primary role", "primary roles"),
            copies,
            estimate.complete() ? "about" : "at least",
            time(estimate.seconds()));
  }

  private static String load(Preparation estimate) {
    String busiest = "Busiest node during the event: " + percent(estimate.busiestAfter()) + " CPU";
    return estimate.roles() + estimate.copies() == 0
        ? busiest + "."
        : busiest + " (" + percent(estimate.busiestBefore()) + " without these moves).";
  }

  private static String count(int count, String one, String many) {
    return count + " " + (count == 1 ? one : many);
  }

  private static String percent(double fraction) {
    return Math.round(100 * fraction) + "%";
  }

  private static String time(long seconds) {
    return seconds <= SECONDS_SHOWN_MAX ? seconds + " s" : Math.round(seconds / 60.0) + " min";
  }
}
