package io.starling.node.lua.vm;

import io.starling.node.command.LimitExceededException;
import io.starling.node.command.engine.ScriptMeter;
import java.util.function.LongSupplier;

/**
 * Limits the work, memory and stack of one run. It counts operations and reads no clock. Callers
 * pay before they work or allocate.
 *
 * <p>On an event loop, all allocations count, garbage included. On a worker, the count is an upper
 * bound of what is live. Whenever it has grown by a quarter, it is lowered to what is {@linkplain
 * LiveMemory reachable} or <em>pinned</em>. What an instruction allocates stays pinned until the
 * instruction ends, since only Java code may refer to it so far.
 */
public final class Budget {
  /** A step takes about 25 ns. */
  private static final int STEPS_PER_UNIT = 4;

  private static final int STEPS_PER_REPORT = 1024;

  /** A level is one small Java frame. All fit into 512 KiB, with room for a command. */
  private static final int LEVELS_MAX = 1250;

  /** More than Lua's 20,000 calls. They fit into {@link ScriptMeter#LARGE_STACK_BYTES}. */
  private static final int LARGE_LEVELS_MAX = 84_000;

  private static final long HOLD_STEP_BYTES = 1 << 20;
  private static final long GROWTH_BYTES_MIN = 16 << 20;
  private static final int STRING_BYTES_MAX = 1 << 30;
  static final String STACK_OVERFLOW = "stack overflow in script; nothing was changed";

  /** Between runs. */
  private static final ScriptMeter IDLE =
      new ScriptMeter() {
        @Override
        public void charge(long units) {}

        @Override
        public RuntimeException tooLarge(String message) {
          return new LimitExceededException(message);
        }
      };

  private final long loopBytesMax;
  private final LongSupplier reachableBytes;
  private ScriptMeter meter = IDLE;
  private boolean large;
  private long steps;
  private int levels;
  private long bytes;
  private long bytesMax;
  private long heldBytes;
  private long measureAtBytes;

  /** Up to this count, an allocation needs no further check. */
  private long uncheckedBytesMax;

  long pinnedBytes;

  Budget(long loopBytesMax, LongSupplier reachableBytes) {
    this.loopBytesMax = loopBytesMax;
    this.reachableBytes = reachableBytes;
    this.uncheckedBytesMax = loopBytesMax;
  }

  void begin(ScriptMeter runMeter) {
    meter = runMeter;
    large = runMeter.isLarge();
    steps = 0;
    levels = 0;
    bytes = 0;
    pinnedBytes = 0;
    heldBytes = 0;
    bytesMax = large ? runMeter.liveBytesMax() : Math.min(loopBytesMax, runMeter.liveBytesMax());
    measureAtBytes = Math.min(bytesMax, GROWTH_BYTES_MIN);
    uncheckedBytesMax = large ? Math.min(measureAtBytes, HOLD_STEP_BYTES) : bytesMax;
  }

  void end() {
    meter = IDLE;
  }

  /** Whether a worker runs the script. */
  public boolean isLarge() {
    return large;
  }

  /** Returns only on a worker. */
  public void requireLarge(String message) {
    if (!large) {
      throw meter.tooLarge(message);
    }
  }

  public void step(long count) {
    steps += count;
    if (steps >= STEPS_PER_REPORT) {
      report();
    }
  }

  /** Pays for work that is counted as by {@link ScriptMeter#charge}. */
  public void charge(long units) {
    step(units * STEPS_PER_UNIT);
  }

  void report() {
    long units = steps / STEPS_PER_UNIT;
    steps = 0;
    meter.charge(units);
  }

  /** Pays for one fast pass over bytes. */
  public void scan(long byteCount) {
    step(byteCount / 8);
  }

  /** Pays for one turn of a loop over bytes, so that a long loop reports as it goes. */
  public void visit(int index) {
    if ((index & 15) == 15) {
      step(4);
    }
  }

  /** Pays for memory. */
  public void allocate(long byteCount) {
    reserve(byteCount);
    step(byteCount / 32);
  }

  /** Pays for a new string. */
  public void allocateString(long length) {
    allocate(Strings.OVERHEAD_BYTES + length);
    checkString(length);
  }

  static void checkString(long length) {
    if (length > STRING_BYTES_MAX) {
      throw new LimitExceededException(
          "a string in a script has at most " + STRING_BYTES_MAX + " bytes; nothing was changed");
    }
  }

  /** Pays for memory that a library function needs until it calls {@link #release}. */
  public void reserve(long byteCount) {
    bytes += byteCount;
    pinnedBytes += byteCount;
    if (bytes > uncheckedBytesMax) {
      checkMemory();
    }
  }

  public void release(long byteCount) {
    bytes -= byteCount;
    pinnedBytes -= byteCount;
  }

  private void checkMemory() {
    if (!large) {
      throw meter.tooLarge(
          "script allocated more than " + bytesMax + " bytes; nothing was changed");
    }
    if (bytes > measureAtBytes) {
      measure();
    }
    cover(0);
    uncheckedBytesMax = Math.min(measureAtBytes, heldBytes + HOLD_STEP_BYTES);
  }

  /** The next measurement is at least an eighth further, so that their cost stays linear. */
  private void measure() {
    bytes = Math.min(bytes, pinnedBytes + reachableBytes.getAsLong());
    if (bytes > bytesMax) {
      throw new LimitExceededException(
          "script needs more than "
              + bytesMax
              + " bytes (script-memory-limit); nothing was changed");
    }
    measureAtBytes =
        bytes
            + Math.max(
                bytes / 8, Math.min(bytesMax - bytes, Math.max(GROWTH_BYTES_MIN, bytes / 4)));
  }

  /** Has a worker hold heap for the script, and for more bytes that are outside its limit. */
  public void cover(long moreBytes) {
    long lacking = bytes + moreBytes - heldBytes;
    if (large && lacking > HOLD_STEP_BYTES) {
      heldBytes += lacking;
      meter.hold(lacking);
    }
  }

  public long allocatedBytes() {
    return bytes;
  }

  /** Pays for recursion. After an error, {@link Machine#protect} restores the level. */
  public void descend(int count) {
    levels += count;
    if (isDeep()) {
      requireLarge(STACK_OVERFLOW);
      if (levels > LARGE_LEVELS_MAX) {
        throw stackOverflow();
      }
    }
  }

  /** Whether the stack is deeper than an event loop allows. */
  boolean isDeep() {
    return levels > LEVELS_MAX;
  }

  public void ascend(int count) {
    levels -= count;
  }

  public int levels() {
    return levels;
  }

  static LimitExceededException stackOverflow() {
    return new LimitExceededException(STACK_OVERFLOW);
  }
}
