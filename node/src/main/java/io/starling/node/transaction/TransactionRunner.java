package io.starling.node.transaction;

import io.starling.node.command.reply.Reply;
import java.util.List;

/** Runs requests atomically across segments. Never blocks. */
public interface TransactionRunner {
  /** Called once, in the caller's event loop if it has one. */
  @FunctionalInterface
  interface Listener {
    /**
     * @param segments those of its keys, in the order of their first use
     */
    void finished(Reply reply, List<Integer> segments);
  }

  void run(Transaction transaction, Listener listener);

  /**
   * Locks all segments, and evaluates an internal command that only reads in each as it is
   * unlocked. Together they see one instant of the cluster, with no intent and no uncommitted
   * client write. The reply is an array of their replies by segment, or an error.
   *
   * <p>If a segment loses its lock, all evaluate the command again; the last evaluation counts.
   */
  void atOneInstant(List<byte[]> command, Listener listener);
}
