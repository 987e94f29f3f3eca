package io.starling.node.command;

import io.starling.node.command.argument.RefusedException;
import java.time.Duration;

/**
 * The settings that bound a large request.
 *
 * @param valueBytesMax of a string or an element: {@code proto-max-bulk-len}
 * @param scriptBytesMax {@code script-memory-limit}
 * @param scriptTime {@code script-time-limit}, in CPU time
 * @param lockTimeout {@code lock-timeout}: how long others wait for its keys
 */
public record LargeLimits(
    int valueBytesMax, long scriptBytesMax, Duration scriptTime, Duration lockTimeout) {
  public static final LargeLimits DEFAULT =
      new LargeLimits(512 << 20, 256L << 20, Duration.ofSeconds(5), Duration.ofMinutes(5));

  /** Refuses a string or an element that is too long. */
  public void checkValue(long length) {
    if (length > valueBytesMax) {
      throw new RefusedException(
          "value is %d bytes; the limit is %d (proto-max-bulk-len)"
              .formatted(length, valueBytesMax));
    }
  }
}
