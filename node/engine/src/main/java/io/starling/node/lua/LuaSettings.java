package io.starling.node.lua;

import java.util.function.LongSupplier;

/**
 * What an engine needs of its surroundings.
 *
 * @param redisVersion for redis.REDIS_VERSION
 * @param bytesMax what one run in an event loop may allocate
 * @param processorNanos the CPU time of the calling thread, for os.clock and while a long source is
 *     compiled
 */
public record LuaSettings(
    String redisVersion, long bytesMax, LongSupplier processorNanos, Log log) {
  public static final long BYTES_MAX = 64L << 20;

  /** Takes the notices and warnings of redis.log. */
  @FunctionalInterface
  public interface Log {
    void write(boolean warning, String line);
  }
}
