package io.starling.node.settings;

import io.starling.node.command.LargeLimits;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/**
 * The limits of requests that are too large for one turn of an event loop.
 *
 * @param memoryBytes the heap that all of them share
 */
public record LargeRequestSettings(LargeLimits limits, long memoryBytes) {
  /** The settings that make up the limits. They can change while a node runs. */
  public static final List<Setting> LIMITS =
      List.of(
          Setting.PROTO_MAX_BULK_LEN,
          Setting.SCRIPT_MEMORY_LIMIT,
          Setting.SCRIPT_TIME_LIMIT,
          Setting.LOCK_TIMEOUT);

  /** What an event loop accepts without consulting the limits. */
  private static final long BYTES_MIN = 8L << 20;

  private static final long VALUE_BYTES_MAX = 1L << 30;
  private static final long SCRIPT_BYTES_MIN = 64L << 20;
  private static final long SCRIPT_BYTES_MAX = 1L << 40;
  private static final Duration TIME_MAX = Duration.ofHours(24);

  /**
   * @throws InvalidSettingException for the first text that is not acceptable
   */
  static LargeRequestSettings parse(Function<Setting, String> texts, long heapBytes) {
    LargeLimits limits = LargeLimits.DEFAULT;
    for (Setting setting : LIMITS) {
      limits = with(limits, setting, texts.apply(setting));
    }
    return new LargeRequestSettings(
        limits, memory(texts.apply(Setting.LARGE_REQUEST_MEMORY), heapBytes));
  }

  /** The other half of the heap is for arguments and the young generation. */
  private static long memory(String text, long heapBytes) {
    Setting setting = Setting.LARGE_REQUEST_MEMORY;
    long bytes = parsed(setting, text, SettingText::bytes);
    if (bytes > heapBytes / 2) {
      throw new InvalidSettingException(
          setting,
          "%s is more than half of the heap of %dmb: give less, or raise the heap with STARLING_JAVA_OPTS=-Xmx%dm"
              .formatted(text, heapBytes >> 20, (bytes >> 20) * 9 / 4));
    }
    return bytes == 0 ? heapBytes / 8 * 3 : bytes(setting, text, BYTES_MIN, heapBytes / 2);
  }

  /**
   * The limits with another value for one of {@link #LIMITS}.
   *
   * @throws InvalidSettingException if the text is not acceptable
   */
  public static LargeLimits with(LargeLimits limits, Setting setting, String text) {
    return new LargeLimits(
        setting == Setting.PROTO_MAX_BULK_LEN
            ? (int) bytes(setting, text, BYTES_MIN, VALUE_BYTES_MAX)
            : limits.valueBytesMax(),
        setting == Setting.SCRIPT_MEMORY_LIMIT
            ? bytes(setting, text, SCRIPT_BYTES_MIN, SCRIPT_BYTES_MAX)
            : limits.scriptBytesMax(),
        setting == Setting.SCRIPT_TIME_LIMIT
            ? time(setting, text, Duration.ofMillis(200))
            : limits.scriptTime(),
        setting == Setting.LOCK_TIMEOUT
            ? time(setting, text, Duration.ofSeconds(1))
            : limits.lockTimeout());
  }

  /** The value of one of {@link #LIMITS}, as CONFIG GET shows it. */
  public static String text(LargeLimits limits, Setting setting) {
    return switch (setting) {
      case PROTO_MAX_BULK_LEN -> Integer.toString(limits.valueBytesMax());
      case SCRIPT_MEMORY_LIMIT -> Long.toString(limits.scriptBytesMax());
      case SCRIPT_TIME_LIMIT -> limits.scriptTime().toMillis() + "ms";
      case LOCK_TIMEOUT -> limits.lockTimeout().toMillis() + "ms";
      default -> throw new IllegalArgumentException(setting + " is not a limit of large requests");
    };
  }

  private static long bytes(Setting setting, String text, long min, long max) {
    long bytes = parsed(setting, text, SettingText::bytes);
    Range.check(setting, bytes, min, max);
    return bytes;
  }

  private static Duration time(Setting setting, String text, Duration min) {
    Duration time = parsed(setting, text, SettingText::time);
    Range.check(setting, time, min, TIME_MAX);
    return time;
  }

  private static <T> T parsed(Setting setting, String text, Function<String, T> parser) {
    try {
      return parser.apply(text);
    } catch (IllegalArgumentException e) {
      throw new InvalidSettingException(setting, String.valueOf(e.getMessage()));
    }
  }
}
