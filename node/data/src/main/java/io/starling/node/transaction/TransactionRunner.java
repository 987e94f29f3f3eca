package io.starling.node.transaction;

import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Runs requests atomically across segments. Never blocks. */
public interface TransactionRunner {
  /** Called once, in the caller's event loop if it has one. */
  @FunctionalInterface
  interface Listener {
    /**
     * @param segments those of its keys, in the order of their first use
     */
    void finished(Reply reply, List<Integer> segments);

    /** See {@link ReplyReceiver#took}. */
    default void took(long nanos) {}

    /** Adds the passing on of times to a listener. */
    static Listener timing(LongConsumer times, Listener listener) {
      return new Listener() {
        @Override
        public void finished(Reply reply, List<Integer> segments) {
          listener.finished(reply, segments);
        }

        @Override
        public void took(long nanos) {
          times.accept(nanos);
        }
      };
    }
  }

  /** A read that may be run several times, one after another. */
  @FunctionalInterface
  interface Read {
    void run(Consumer<Reply> result);
  }

  void run(Transaction transaction, Listener listener);

  /**
   * Runs a read while no transaction across segments holds or changes any of its keys. Other
   * commands and other such reads are not held up. Needs feature level 3.
   */
  void fenced(List<DatabaseKey> keys, Read read, Listener listener);

  /**
   * Locks all segments, and evaluates an internal command that only reads in each as it is
   * unlocked. Together they see one instant of the cluster, with no intent and no uncommitted
   * client write. The reply is an array of their replies by segment, or an error.
   *
   * <p>If a segment loses its lock, all evaluate the command again; the last evaluation counts.
   */
  void atOneInstant(List<byte[]> command, Listener listener);
}
