package io.starling.node.lua.vm;

import io.starling.node.command.LimitExceededException;
import java.util.function.LongConsumer;

/**
 * Limits the work, memory and stack of one run. It counts operations and reads no clock, so a
 * script stops at the same place on every machine. Callers pay before they work or allocate.
 */
public final class Budget {
  /** A step takes about 25 ns. */
  private static final int STEPS_PER_UNIT = 4;

  private static final int STEPS_PER_REPORT = 1024;

  /** A level is one small Java frame. All fit into 512 KiB, with room for a command. */
  private static final int LEVELS_MAX = 1250;

  private final long bytesMax;
  private LongConsumer work = units -> {};
  private long steps;
  private long bytes;
  private int levels;

  Budget(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  void reset(LongConsumer receiver) {
    work = receiver;
    steps = 0;
    bytes = 0;
    levels = 0;
  }

  public void step(long count) {
    steps += count;
    if (steps >= STEPS_PER_REPORT) {
      report();
    }
  }

  void report() {
    long units = steps / STEPS_PER_UNIT;
    steps = 0;
    work.accept(units);
  }

  /** Pays for looking at bytes one by one. */
  public void scan(long byteCount) {
    step(byteCount / 8);
  }

  /** Pays for memory. Nothing is refunded when it becomes garbage. */
  public void allocate(long byteCount) {
    reserve(byteCount);
    step(byteCount / 32);
  }

  /** Pays for memory that a library function needs until it calls {@link #release}. */
  public void reserve(long byteCount) {
    bytes += byteCount;
    if (bytes > bytesMax) {
      throw new LimitExceededException(
          "script allocated more than " + bytesMax + " bytes; nothing was changed");
    }
  }

  public void release(long byteCount) {
    bytes -= byteCount;
  }

  public long allocatedBytes() {
    return bytes;
  }

  /** Pays for recursion. After an error, {@link Machine#protect} restores the level. */
  public void descend(int count) {
    levels += count;
    if (levels > LEVELS_MAX) {
      throw stackOverflow();
    }
  }

  public void ascend(int count) {
    levels -= count;
  }

  public int levels() {
    return levels;
  }

  static LimitExceededException stackOverflow() {
    return new LimitExceededException("stack overflow in script; nothing was changed");
  }
}
