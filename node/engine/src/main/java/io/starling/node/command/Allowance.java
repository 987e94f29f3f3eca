package io.starling.node.command;

import io.starling.node.command.argument.Limits;

/** The sizes that one evaluation may reach. {@link SegmentView} describes the methods. */
public interface Allowance {
  /** That of a request which cannot become large. */
  Allowance FIXED = new Allowance() {};

  default void checkValue(long length) {
    Limits.checkValue(length);
  }

  default void checkReply(long bytes) {
    Limits.checkReply(bytes);
  }

  default void hold(long bytes) {}

  default boolean isLarge() {
    return false;
  }

  default LimitExceededException tooLarge(String message) {
    return new LimitExceededException(message);
  }
}
