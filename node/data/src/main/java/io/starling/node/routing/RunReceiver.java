package io.starling.node.routing;

import io.starling.node.command.reply.Reply;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;

/** Receives the replies to the requests of one {@link RequestRun}, each exactly once. */
@FunctionalInterface
public interface RunReceiver {
  /** The replies of these requests are set. */
  void receive(long answered);

  /** See {@link ReplyReceiver#evaluated}. */
  default void evaluated(int index) {}

  /** See {@link ReplyReceiver#took}. */
  default void took(int index, long nanos) {}

  /** See {@link ReplyReceiver#connection}. */
  default long connection() {
    return SegmentRequest.UNORDERED;
  }

  /** See {@link ReplyReceiver#position}. */
  default long position(int index) {
    return Long.MAX_VALUE;
  }

  /** See {@link ReplyReceiver#lossesKnown}. */
  default int lossesKnown(int index) {
    return ReplyReceiver.UNTRACKED;
  }

  /** See {@link ReplyReceiver#reserve}. */
  default boolean reserve(int index, long replyBytes) {
    return true;
  }

  /** The receiver of one request. */
  record One(RunReceiver all, RequestRun run, int index) implements ReplyReceiver {
    @Override
    public void receive(Reply reply) {
      run.setReply(index, reply);
      all.receive(1L << index);
    }

    @Override
    public void took(long nanos) {
      all.took(index, nanos);
    }

    @Override
    public void evaluated() {
      all.evaluated(index);
    }

    @Override
    public long connection() {
      return all.connection();
    }

    @Override
    public long position() {
      return all.position(index);
    }

    @Override
    public int lossesKnown() {
      return all.lossesKnown(index);
    }

    @Override
    public boolean reserve(long replyBytes) {
      return all.reserve(index, replyBytes);
    }
  }
}
