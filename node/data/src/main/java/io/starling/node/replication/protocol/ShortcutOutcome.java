package io.starling.node.replication.protocol;

import io.starling.node.routing.SegmentRouter.ReplyReceiver;

/** What became of a request that was offered to its command's shortcut. */
public enum ShortcutOutcome {
  /** Its reply is set in its run. */
  ANSWERED,
  /** It was evaluated, and the receiver from {@link Deferral} gets its reply. */
  DEFERRED,
  /** It had no effect, and must be submitted on its own. */
  DECLINED,
  /**
   * The same, because this node is not the primary. No reply of its segment is large, as far as is
   * known here.
   */
  ELSEWHERE;

  /** Asked only for a reply that must wait for a commit. */
  @FunctionalInterface
  public interface Deferral {
    ReplyReceiver receiverOf(int index);
  }
}
