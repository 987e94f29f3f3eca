package io.starling.node.routing;

import io.starling.node.command.ClientContext;
import io.starling.node.command.Command;
import io.starling.node.command.spec.Trait;
import java.util.BitSet;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A request or a run in the list of a {@link ConnectionOrder}. */
abstract class Unfinished {
  final ConnectionOrder order;
  final int kind;
  final long position;

  /** Whether its failure reaches the client. A blocking command, for one, tries again. */
  final boolean isClientWrite;

  /** Whether it must not be submitted, or not again. */
  boolean followsLoss;

  /** The {@link FailedWrites#widenings} with which it and all later ones were last judged. */
  int judgedAtWidenings = -1;

  /** The counts of {@link FailedWrites} when it was last submitted. Read in the segment's loop. */
  Map<Integer, Integer> lossesKnown;

  /** A finished one keeps it, so that a search can go on from there. */
  @Nullable Unfinished previous;

  @Nullable Unfinished next;
  boolean finished;
  ClientContext context;

  Unfinished(
      ConnectionOrder order,
      @Nullable Command command,
      int kind,
      long position,
      ClientContext context) {
    this.isClientWrite =
        kind != RequestKinds.READ
            && command != null
            && (command.id() >= 0 || command.has(Trait.CARRIES_TRANSACTION));
    this.lossesKnown = order.losses.counts();
    this.order = order;
    this.kind = kind;
    this.position = position;
    this.context = context;
  }

  final boolean isOutdated() {
    return context.layoutVersion() != order.layout().version();
  }

  /** Whether it is a read that is unfinished only because it may be repeated. */
  abstract boolean isAnswered();

  abstract boolean isOnlyIn(int segment);

  abstract boolean isInAny(BitSet segments);

  final int lossesKnownIn(int segment) {
    return isClientWrite
        ? lossesKnown.getOrDefault(segment, 0)
        : SegmentRouter.ReplyReceiver.UNTRACKED;
  }

  final boolean blocksAcrossSegments(int laterSegment, int laterKind, boolean laterRoams) {
    boolean bothRead = kind == RequestKinds.READ && laterKind == RequestKinds.READ;
    return isOutdated()
        ? !(bothRead && isAnswered())
        : !bothRead && (laterRoams || context.roams()) && !isOnlyIn(laterSegment);
  }

  /** Whether a later request must wait for it. */
  abstract boolean blocks(int laterSegment, int laterKind);

  /** The same for one of its requests that was submitted. */
  final boolean blocks(boolean sameSegment, int laterKind) {
    return kind == RequestKinds.READ
        ? sameSegment && laterKind != RequestKinds.READ
        : !sameSegment && kind != laterKind && RequestKinds.handsOverWork(laterKind);
  }

  final void finish() {
    finished = true;
    if (previous != null) {
      previous.next = next;
    }
    if (next != null) {
      next.previous = previous;
      next = null;
    } else {
      order.endAt(previous);
    }
    order.resumeIfHeld();
  }
}
