package io.starling.node.routing;

import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.Version;
import io.starling.storage.id.NodeId;
import java.util.List;

/** A request taken to another node, and what comes back. */
public sealed interface ForwardMessage {
  /** Names the request to the node that forwards it; never given twice by one process. */
  long id();

  /**
   * Evaluate this request if you are its primary. Sent once. Once one was refused, so are all that
   * follow of its connection for its segment, up to one that resumes: they were sent before the
   * refusal was known, and must not overtake what was refused.
   *
   * @param resumes nothing of its connection for its segment is under way any more that may still
   *     be refused
   */
  record Forward(long id, SegmentRequest request, boolean resumes) implements ForwardMessage {
    /** One that follows those before it. */
    public Forward(long id, SegmentRequest request) {
      this(id, request, false);
    }
  }

  /** The request was evaluated, or refused for good. */
  record Answer(long id, Reply reply) implements ForwardMessage {}

  /**
   * An answer that counts only if its receiver has just acknowledged this write, and so knows that
   * it has committed. The answer proper follows. From feature level 5.
   */
  record EarlyAnswer(long id, Reply reply, int segment, Version write) implements ForwardMessage {}

  /** The CPU time of an evaluation, ahead of its answer. From feature level 5. */
  record Took(long id, long nanos) implements ForwardMessage {
    /** The message costs about a twentieth of this. */
    public static final long NANOS_MIN = 100_000;
  }

  /**
   * Some items of an answer that is too large for one message, in order.
   *
   * @param last whether none follow
   * @param flattened whether the items describe a reply of any shape, rather than being those of an
   *     array; from feature level 2
   */
  record AnswerPart(long id, List<Reply> items, boolean last, boolean flattened)
      implements ForwardMessage {}

  /**
   * The request was certainly not evaluated: the receiver does not serve its segment now.
   *
   * @param resuming whether it expects the segment to be served soon
   */
  record NotServedHere(long id, boolean resuming) implements ForwardMessage {
    public NotServedHere(long id) {
      this(id, false);
    }
  }

  /**
   * The read was not evaluated: another node may answer it, on the word of the receiver of the
   * forward.
   */
  record ReadElsewhere(long id, NodeId node) implements ForwardMessage {}
}
