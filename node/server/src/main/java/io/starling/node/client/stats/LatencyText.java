package io.starling.node.client.stats;

import io.starling.node.client.stats.LatencySpikes.History;
import io.starling.node.client.stats.LatencySpikes.Sample;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;

/** The texts of LATENCY DOCTOR and LATENCY GRAPH. */
public final class LatencyText {
  private static final int COLUMNS = 80;
  private static final int ROWS = 4;
  private static final String BAR_TOPS = "_o#";

  private LatencyText() {}

  /** Summarises the spikes of every event. */
  public static String doctor(Map<String, History> events, long thresholdMillis, long nowSeconds) {
    if (events.isEmpty()) {
      return thresholdMillis == 0
          ? "The latency monitor is off. Enable it with CONFIG SET latency-monitor-threshold <ms>.\n"
          : "No latency spike of " + thresholdMillis + " ms or more was recorded.\n";
    }
    StringBuilder text = new StringBuilder();
    events.forEach((event, history) ->
        text.append(
            String.format(
                Locale.ROOT,
                "%s: %d latency spikes in the last %s (average %.0f ms, all time high %d ms).\n",
                event,
                history.samples().size(),
                age(nowSeconds - history.samples().getFirst().epochSecond()),
                summary(history).getAverage(),
                history.worstMillis())));
    return text
        + "\nDurations include forwarding, replication and waiting for a primary.\n"
        + "SLOWLOG GET lists slow commands. The node's log shows failovers and event loop delays.\n";
  }

  /** Draws a bar for each sample, with its age written downwards below it. */
  public static String graph(String event, History history, long nowSeconds) {
    LongSummaryStatistics range = summary(history);
    StringBuilder text =
        new StringBuilder(
            String.format(
                Locale.ROOT,
                "%s - high %d ms, low %d ms (all time high %d ms)\n%s",
                event,
                range.getMax(),
                range.getMin(),
                history.worstMillis(),
                "-".repeat(COLUMNS)));
    List<String> columns =
        history.samples().stream()
            .map(sample -> bar(sample, range) + ' ' + age(nowSeconds - sample.epochSecond()))
            .toList();
    int height = columns.stream().mapToInt(String::length).max().orElse(0);
    for (int first = 0; first < columns.size(); first += COLUMNS) {
      text.append('\n');
      for (int row = 0; row < height; row++) {
        for (String column : columns.subList(first, Math.min(columns.size(), first + COLUMNS))) {
          text.append(row < column.length() ? column.charAt(row) : ' ');
        }
        text.append('\n');
      }
    }
    return text.toString();
  }

  /** The characters of one bar, from the top. */
  private static String bar(Sample sample, LongSummaryStatistics range) {
    int levels = ROWS * BAR_TOPS.length();
    long spread = Math.max(1, range.getMax() - range.getMin());
    int level = (int) Math.min(levels - 1, (sample.millis() - range.getMin()) * levels / spread);
    int full = level / BAR_TOPS.length();
    return " ".repeat(ROWS - 1 - full)
        + BAR_TOPS.charAt(level % BAR_TOPS.length())
        + "|".repeat(full);
  }

  private static LongSummaryStatistics summary(History history) {
    return history.samples().stream().mapToLong(Sample::millis).summaryStatistics();
  }

  private static String age(long seconds) {
    Duration age = Duration.ofSeconds(Math.max(0, seconds));
    if (age.toHours() > 0) {
      return age.toDays() > 0 ? age.toDays() + "d" : age.toHours() + "h";
    }
    return age.toMinutes() > 0 ? age.toMinutes() + "m" : age.toSeconds() + "s";
  }
}
