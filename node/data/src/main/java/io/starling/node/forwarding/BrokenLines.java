package io.starling.node.forwarding;

import io.starling.node.command.reply.Reply;
import io.starling.node.routing.FailedWrites;
import io.starling.node.routing.RequestRun;
import io.starling.node.routing.RunReceiver;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Refuses the writes that a client connection had sent to a segment behind a {@linkplain
 * FailedWrites lost} one, before it could know. Those that it sends afterwards it has judged
 * itself.
 */
final class BrokenLines {

  private record Loss(int lossesKnown, long position, long atNanos) {}

  /** By connection and segment. */
  private final Map<Long, Map<Integer, Loss>> losses = new LinkedHashMap<>();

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
    losses
        .computeIfAbsent(request.connection(), _ -> new TreeMap<>())
        .merge(
            request.segment(),
            new Loss(known, receiver.position(), nanos.getAsLong()),
            (old, added) ->
                new Loss(
                    Math.max(old.lossesKnown(), known),
                    Math.min(old.position(), added.position()),
                    added.atNanos()));
  }

  boolean refuses(SegmentRequest request, ReplyReceiver receiver) {
    Map<Integer, Loss> own = losses.isEmpty() ? null : losses.get(request.connection());
    return own != null
        && follows(own.get(request.segment()), receiver.lossesKnown(), receiver.position());
  }

  boolean refusesAny(RequestRun run, RunReceiver replies) {
    Map<Integer, Loss> own = losses.isEmpty() ? null : losses.get(run.origin().connection());
    for (int i = 0; own != null && i < run.size(); i++) {
      Loss loss = own.get(run.segment(i));
      if (loss != null && follows(loss, replies.lossesKnown(i), replies.position(i))) {
        return true;
      }
    }
    return false;
  }

  private static boolean follows(@Nullable Loss loss, int lossesKnown, long position) {
    return loss != null
        && lossesKnown != ReplyReceiver.UNTRACKED
        && lossesKnown <= loss.lossesKnown()
        && position > loss.position();
  }

  void expire(long nowNanos) {
    if (!losses.isEmpty()) {
      losses
          .values()
          .forEach(own -> own.values().removeIf(loss -> nowNanos - loss.atNanos() >= keptNanos));
      losses.values().removeIf(Map::isEmpty);
    }
  }
}
