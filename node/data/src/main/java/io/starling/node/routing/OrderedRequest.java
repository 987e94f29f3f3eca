package io.starling.node.routing;

import io.starling.node.command.Misrouted;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** A single request of a {@link ConnectionOrder}, which may be held, or routed again. */
final class OrderedRequest extends Unfinished implements ReplyReceiver {
  SegmentRequest request;
  private final ReplyReceiver receiver;
  private final boolean endsWithReply;
  int segment;
  private boolean answered;
  private boolean evaluated;

  /** What it waits for; null once it is submitted, and itself while it needs a later layout. */
  @Nullable Unfinished blocker;

  /** It was answered without being submitted. */
  boolean refused;

  OrderedRequest(
      ConnectionOrder order,
      SegmentRequest request,
      ReplyReceiver receiver,
      boolean endsWithReply,
      long position) {
    super(
        order,
        request.command(),
        RequestKinds.of(request.command(), request.arguments()),
        position,
        request.context());
    this.request = request;
    this.receiver = receiver;
    this.endsWithReply = endsWithReply;
    this.segment = request.segment();
  }

  @Nullable Unfinished firstBlocker(@Nullable Unfinished start) {
    return order.firstBlockerFrom(start, segment, kind, context.roams());
  }

  boolean rerouteIfOutdated() {
    boolean outdated = isOutdated();
    if (outdated) {
      request = request.reroutedBy(order.layout());
      segment = request.segment();
      context = request.context();
    }
    return outdated;
  }

  @Override
  boolean isAnswered() {
    return answered;
  }

  @Override
  boolean isOnlyIn(int other) {
    return segment == other;
  }

  @Override
  boolean isInAny(BitSet segments) {
    return segments.get(segment);
  }

  @Override
  boolean blocks(int laterSegment, int laterKind) {
    return (segment == laterSegment && blocker != null)
        || (!evaluated && blocks(segment == laterSegment, laterKind));
  }

  @Override
  public void evaluated() {
    if (endsWithReply && kind == RequestKinds.READ) {
      evaluated = true;
      order.resumeIfHeld();
    }
  }

  @Override
  public void receive(Reply reply) {
    if (reply instanceof Reply.Failure failure && !refused) {
      if (Misrouted.isStale(reply)) {
        blocker = this;
        order.returned();
        return;
      }
      order.noteFailure(this, segment, failure);
    }
    answered = true;
    if (endsWithReply) {
      finish();
    } else if (isOutdated()) {
      order.resumeIfHeld();
    }
    receiver.receive(reply);
  }

  @Override
  public void took(long nanos) {
    receiver.took(nanos);
  }

  @Override
  public long connection() {
    return receiver.connection();
  }

  @Override
  public long position() {
    return position;
  }

  @Override
  public int lossesKnown() {
    return lossesKnownIn(segment);
  }

  @Override
  public boolean reserve(long replyBytes) {
    return receiver.reserve(replyBytes);
  }
}
