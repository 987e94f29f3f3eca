package io.starling.node.command.engine;

/** The limits of one run of a script. A script cannot catch what these methods throw. */
public interface ScriptMeter {
  /** The stack of a thread on which {@link #isLarge} is true. Only the part in use takes memory. */
  long LARGE_STACK_BYTES = 64L << 20;

  /** Counts work in units of about 100 ns, and throws to stop the script. */
  void charge(long units);

  /** The exception for a script that exceeds a limit of the event loop. */
  RuntimeException tooLarge(String message);

  /** Whether a worker runs the script, so that the limits of the event loop do not apply. */
  default boolean isLarge() {
    return false;
  }

  /** The setting {@code script-memory-limit}. */
  default long liveBytesMax() {
    return Long.MAX_VALUE;
  }

  /** A script on a worker is about to take more heap, until it ends. */
  default void hold(long bytes) {}

  /** The reply of a script on a worker has grown to this size. */
  default void checkReply(long bytes) {}
}
