package io.starling.node.settings;

import java.math.BigDecimal;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Settings of the slow log and the latency statistics, in the units that Redis uses.
 *
 * @param slowMicros threshold of the slow log; -1 disables it
 * @param spikeMillis threshold of the latency monitor; 0 disables it
 * @param tracking whether each command has a latency histogram
 * @param percentiles that INFO latencystats reports
 */
public record LatencySettings(
    long slowMicros,
    long slowLogLength,
    long spikeMillis,
    boolean tracking,
    List<Double> percentiles) {
  public static final List<Setting> SETTINGS =
      List.of(
          Setting.SLOWLOG_LOG_SLOWER_THAN,
          Setting.SLOWLOG_MAX_LEN,
          Setting.LATENCY_MONITOR_THRESHOLD,
          Setting.LATENCY_TRACKING,
          Setting.LATENCY_TRACKING_INFO_PERCENTILES);
  public static final LatencySettings DEFAULT = parse(Setting::defaultText);
  private static final int PERCENTILES_MAX = 100;

  /** Reads the text of each setting, and throws {@link InvalidSettingException} for a bad one. */
  static LatencySettings parse(Function<Setting, String> texts) {
    return new LatencySettings(
        integer(Setting.SLOWLOG_LOG_SLOWER_THAN, texts, -1),
        integer(Setting.SLOWLOG_MAX_LEN, texts, 0),
        integer(Setting.LATENCY_MONITOR_THRESHOLD, texts, 0),
        yesOrNo(Setting.LATENCY_TRACKING, texts),
        parsePercentiles(Setting.LATENCY_TRACKING_INFO_PERCENTILES, texts));
  }

  /** Changes one of {@link #SETTINGS}, or throws {@link InvalidSettingException}. */
  public LatencySettings with(Setting changed, String value) {
    return parse(setting -> setting == changed ? value : text(setting));
  }

  /** The value of one of {@link #SETTINGS}. */
  public String text(Setting setting) {
    return switch (setting) {
      case SLOWLOG_LOG_SLOWER_THAN -> Long.toString(slowMicros);
      case SLOWLOG_MAX_LEN -> Long.toString(slowLogLength);
      case LATENCY_MONITOR_THRESHOLD -> Long.toString(spikeMillis);
      case LATENCY_TRACKING -> tracking ? "yes" : "no";
      case LATENCY_TRACKING_INFO_PERCENTILES ->
          percentiles.stream().map(LatencySettings::format).collect(Collectors.joining(" "));
      default -> throw new IllegalArgumentException(setting + " is not a latency setting");
    };
  }

  /** Formats a percentile without trailing zeros. */
  public static String format(double percentile) {
    return BigDecimal.valueOf(percentile).stripTrailingZeros().toPlainString();
  }

  private static long integer(Setting setting, Function<Setting, String> texts, long min) {
    long value;
    try {
      value = Long.parseLong(texts.apply(setting));
    } catch (NumberFormatException e) {
      throw new InvalidSettingException(setting, "argument couldn't be parsed into an integer");
    }
    if (value < min) {
      throw new InvalidSettingException(
          setting, "argument must be between " + min + " and " + Long.MAX_VALUE + " inclusive");
    }
    return value;
  }

  private static boolean yesOrNo(Setting setting, Function<Setting, String> texts) {
    try {
      return SettingText.yesOrNo(texts.apply(setting));
    } catch (IllegalArgumentException invalid) {
      throw new InvalidSettingException(setting, String.valueOf(invalid.getMessage()));
    }
  }

  private static List<Double> parsePercentiles(Setting setting, Function<Setting, String> texts) {
    String text = texts.apply(setting).strip();
    List<String> words = text.isEmpty() ? List.of() : List.of(text.split(" +", PERCENTILES_MAX));
    if (!words.stream()
        .allMatch(word -> word.matches("\\d+(\\.\\d+)?") && Double.parseDouble(word) <= 100)) {
      throw new InvalidSettingException(
          setting,
          "argument must be up to "
              + PERCENTILES_MAX
              + " numbers from 0 to 100, separated by spaces");
    }
    return words.stream().map(Double::valueOf).toList();
  }
}
