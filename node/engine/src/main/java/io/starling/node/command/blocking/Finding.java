package io.starling.node.command.blocking;

import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import java.util.List;

/** What a primary tells a waiter that renews its registration. */
enum Finding {
  /** An attempt would find nothing. */
  EMPTY(0),

  /** An attempt is due. */
  READY(1),

  /** A key has elements, but it is an earlier waiter's turn. */
  AWAITS_TURN(2),

  /** The key has a value of another type. Only a {@link SharedLine} is told so. */
  OTHER_TYPE(3),

  /** The segment does not serve, or a large request holds a key. */
  UNAVAILABLE(4),

  /** A keep-alive cannot tell; the waiter must send a renewal. */
  UNDECIDED(5),

  /** Like {@link #AWAITS_TURN}, but that waiter may be gone. From feature level 3. */
  BEHIND_SILENT_WAITER(6);

  private static final List<Finding> ALL = List.of(values());

  private final byte code;

  Finding(int code) {
    this.code = (byte) code;
  }

  byte code() {
    return code;
  }

  boolean hasElements() {
    return this == READY || this == AWAITS_TURN || this == BEHIND_SILENT_WAITER;
  }

  static Finding of(long code) {
    for (Finding finding : ALL) {
      if (finding.code == code) {
        return finding;
      }
    }
    throw new IllegalArgumentException("unknown finding: " + code);
  }

  /** Whether nothing was applied and the segment may serve again soon. */
  static boolean isTransient(Reply reply) {
    return reply instanceof Reply.Failure failure
        && (failure.code() == ErrorCode.TRYAGAIN
            || failure.code() == ErrorCode.CLUSTERDOWN
            || failure.code() == ErrorCode.BUSY);
  }
}
