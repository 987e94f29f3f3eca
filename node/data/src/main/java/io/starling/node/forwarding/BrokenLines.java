package io.starling.node.forwarding;

import io.starling.node.command.reply.Reply;
import io.starling.node.routing.FailedWrites;
import io.starling.node.routing.RequestRun;
import io.starling.node.routing.RunReceiver;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Refuses the writes that a client connection had sent to a segment behind a {@linkplain
 * FailedWrites lost} one, before it could know. Those that it sends afterwards it has judged
 * itself.
 */
final class BrokenLines {
  private record Line(long connection, int segment) {}

  private record Loss(int lossesKnown, long position, long atNanos) {}

  private final Map<Line, Loss> losses = new LinkedHashMap<>();
  private final LongSupplier nanos;
  private final long keptNanos;

  /**
   * @param keptNanos how long after a loss such a write may still be attempted
   */
  BrokenLines(LongSupplier nanos, long keptNanos) {
    this.nanos = nanos;
    this.keptNanos = keptNanos;
  }

  /** A request has got an error. */
  void note(SegmentRequest request, ReplyReceiver receiver, Reply reply) {
    int known = receiver.lossesKnown();
    if (known == ReplyReceiver.UNTRACKED || !FailedWrites.isLoss(reply)) {
      return;
    }
    losses.merge(
        new Line(request.connection(), request.segment()),
        new Loss(known, receiver.position(), nanos.getAsLong()),
        (old, added) ->
            new Loss(
                Math.max(old.lossesKnown(), known),
                Math.min(old.position(), added.position()),
                added.atNanos()));
  }

  boolean refuses(SegmentRequest request, ReplyReceiver receiver) {
    return !losses.isEmpty()
        && refuses(
            new Line(request.connection(), request.segment()),
            receiver.lossesKnown(),
            receiver.position());
  }

  boolean refusesAny(RequestRun run, RunReceiver replies) {
    for (int i = 0; !losses.isEmpty() && i < run.size(); i++) {
      Line line = new Line(run.origin().connection(), run.segment(i));
      if (refuses(line, replies.lossesKnown(i), replies.position(i))) {
        return true;
      }
    }
    return false;
  }

  private boolean refuses(Line line, int lossesKnown, long position) {
    Loss loss = losses.get(line);
    return loss != null
        && lossesKnown != ReplyReceiver.UNTRACKED
        && lossesKnown <= loss.lossesKnown()
        && position > loss.position();
  }

  void expire(long nowNanos) {
    if (!losses.isEmpty()) {
      losses.values().removeIf(loss -> nowNanos - loss.atNanos() >= keptNanos);
    }
  }
}
