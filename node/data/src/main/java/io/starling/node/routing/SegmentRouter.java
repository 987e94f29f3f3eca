package io.starling.node.routing;

import io.starling.node.command.Misrouted;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.Version;
import io.starling.storage.id.KnownLayout;
import io.starling.storage.id.NodeId;
import io.starling.storage.id.SegmentLayout;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Takes a request to where its segment is served. */
public interface SegmentRouter {
  /**
   * Serves a request, here or at the primary. Never blocks. Refuses with {@code BUSY} rather than
   * queueing without bound.
   *
   * @param reply called exactly once, in the caller's loop, perhaps before this method returns
   */
  void submit(SegmentRequest request, ReplyReceiver reply);

  /** The same for each request of a run, in order. */
  default void submit(RequestRun run, RunReceiver replies) {
    for (int i = 0; i < run.size(); i++) {
      submit(run.request(i), new RunReceiver.One(replies, run, i));
    }
  }

  /** Learns the layout that a segment has. The reply is a failure if it does not answer. */
  default void refreshLayout(int segment, KnownLayout known, Consumer<Reply> then) {
    submit(
        new SegmentRequest(
            segment, Misrouted.query(known.get()), Levels.DEFAULT.with(Levels.FollowerRead.OVER)),
        reply -> {
          if (reply instanceof Reply.Bulk(byte[] bytes)) {
            known.learn(SegmentLayout.decode(ByteBuffer.wrap(bytes)));
          }
          then.accept(reply);
        });
  }

  /** The node that has forwarded a write, and may learn of its commit before the primary. */
  interface EarlyReceiver {
    NodeId node();

    /**
     * Sends it a reply that holds once it has this write. The reply proper follows all the same.
     */
    void receiveIfHeld(Reply reply, Version write);
  }

  /** See {@link ReplyReceiver#timing}. */
  record Timing(ReplyReceiver client, Consumer<Reply> handler) implements ReplyReceiver {
    @Override
    public void receive(Reply reply) {
      handler.accept(reply);
    }

    @Override
    public void took(long nanos) {
      client.took(nanos);
    }
  }

  /** Receives the one reply to a request. */
  @FunctionalInterface
  interface ReplyReceiver {
    /** Any negative size makes {@link #reserve} do what {@link #stepAside} describes. */
    long NO_ROOM = -1;

    /** See {@link #lossesKnown}. */
    int UNTRACKED = -1;

    void receive(Reply reply);

    /** In place of a reply: the request waited for a lock, and its primary has stopped serving. */
    default void notServed() {
      receive(Reply.failure(ErrorCode.TRYAGAIN, "the primary changed while a key was locked"));
    }

    /**
     * The primary has evaluated this read, and will not do so again. Only a commit delays the
     * reply, so later writes cannot change it. A receiver need not pass this on.
     */
    default void evaluated() {}

    /**
     * Evaluating the request, or a part of it, has taken so much CPU time. It comes before the
     * reply, in the same thread, and not for requests that are too cheap to be timed.
     */
    default void took(long nanos) {}

    /** Gives the reply to a handler, and only the times to this receiver. */
    default ReplyReceiver timing(Consumer<Reply> handler) {
      return new Timing(this, handler);
    }

    /** Null unless the reply may be sent ahead. A receiver need not pass this on. */
    default @Nullable EarlyReceiver early() {
      return null;
    }

    /** The client connection that waits for the reply, also if its request is unordered. */
    default long connection() {
      return SegmentRequest.UNORDERED;
    }

    /**
     * The request's place among those of its connection, if it may be submitted after later ones.
     */
    default long position() {
      return Long.MAX_VALUE;
    }

    /**
     * For a client's write: a number that its connection raises when it learns of a {@linkplain
     * FailedWrites lost write} in this segment. Otherwise {@link #UNTRACKED}.
     */
    default int lossesKnown() {
      return UNTRACKED;
    }

    /**
     * Asks for room for a large reply before its request is evaluated. Any thread.
     *
     * @return false if the request should wait; ask again later
     */
    default boolean reserve(long replyBytes) {
      return true;
    }

    /**
     * The request will take long: gives back the room that it has reserved. Any thread.
     *
     * @return whether all earlier replies of its connection are written, and mostly read
     */
    default boolean stepAside() {
      return reserve(NO_ROOM);
    }

    /** False if its request is known to be far smaller than a message to a segment. */
    default boolean mayAnswerLargeArguments() {
      return true;
    }
  }
}
