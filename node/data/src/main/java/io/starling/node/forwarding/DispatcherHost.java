package io.starling.node.forwarding;

import io.starling.node.command.Shortcut;
import io.starling.node.command.reply.Reply;
import io.starling.node.replication.protocol.Evaluation;
import io.starling.node.replication.protocol.Now;
import io.starling.node.replication.protocol.ReadReceiver;
import io.starling.node.replication.protocol.SegmentPause;
import io.starling.node.replication.protocol.ShortcutOutcome;
import io.starling.node.routing.ForwardMessage;
import io.starling.node.routing.RequestRun;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.storage.entry.Version;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The rest of the event loop, as the {@link RequestDispatcher} needs it. */
public interface DispatcherHost {
  Evaluation submit(SegmentRequest request, ReplyReceiver reply, Now now);

  /** Sends; false if it was certainly not sent. */
  boolean send(NodeId to, ForwardMessage message);

  /**
   * Forwards requests of a run in order, each with the id {@code firstId + index * idStep}.
   *
   * @return the first that was certainly not sent and all after it
   */
  default long send(NodeId to, RequestRun run, long requests, long firstId, int idStep) {
    long left = requests;
    for (; left != 0; left &= left - 1) {
      int index = Long.numberOfTrailingZeros(left);
      if (!send(
          to, new ForwardMessage.Forward(firstId + (long) index * idStep, run.request(index)))) {
        break;
      }
    }
    return left;
  }

  NodeId self();

  /** The monotonic time. */
  long nanos();

  /** How long a request may wait for the locks of large ones. */
  Duration lockTimeout();

  /** Runs an outgrown request on a worker. The reply comes in this loop. */
  void runLarge(SegmentRequest request, ReplyReceiver reply);

  /** See {@link io.starling.node.command.CommandServices#evaluationNanos}. */
  default long evaluationNanos() {
    return 0;
  }

  /** Whether the feature level lets it tell other nodes how long their requests took. */
  default boolean reportsTimes() {
    return false;
  }

  /** The primary of a segment, as far as this node knows; null if it knows nothing of it. */
  @Nullable NodeId primaryOf(int segment);

  SegmentPause pauseOf(int segment);

  /** Whether nothing was heard of a node for as long as a lease lasts. */
  boolean isSilent(NodeId node);

  /** A node has answered. With one that shares no segment with this, nothing else is said. */
  void heard(NodeId node, Now now);

  /** Tells a node that takes this one for the primary of a segment which one is. */
  void tellWhoLeads(NodeId asker, int segment);

  /** The primary has answered a request that was forwarded to it. */
  void answeredElsewhere(int segment);

  /**
   * Takes a read that is to be answered from the copy here, on the primary's word.
   *
   * @return false if it cannot be; the receiver then hears nothing
   */
  boolean readConfirmed(SegmentRequest request, ReadReceiver receiver, Now now);

  /** Answers a read from the copy here, under a read lease; null if that cannot be. */
  default @Nullable Reply readByLease(SegmentRequest request, Now now) {
    return null;
  }

  /**
   * The same by a shortcut: {@code ELSEWHERE} if no way would, {@code DECLINED} if the other may.
   */
  default ShortcutOutcome readByLease(
      RequestRun run, int index, @Nullable Shortcut shortcut, Now now) {
    return ShortcutOutcome.ELSEWHERE;
  }

  /** Whether this node has just acknowledged a write as a backup that counts in the majority. */
  default boolean hasAcknowledged(int segment, Version write) {
    return false;
  }

  /** Whether this node is a member of a segment and has no read lease of it. */
  default boolean lacksReadLease(int segment) {
    return false;
  }

  /** The backup in this node's zone that should answer its reads of a segment, if any. */
  default @Nullable NodeId nearbyCopy(int segment) {
    return null;
  }

  /** Whether the reads of a segment are spread over all who hold a copy. */
  boolean spreadsReads(int segment);

  /** A request is turned away that nobody has evaluated. */
  void turnedAway(SegmentRequest request);

  /** Has {@link RequestDispatcher#tryAgain} called when this turn of the loop is over. */
  void tryAgainSoon();
}
