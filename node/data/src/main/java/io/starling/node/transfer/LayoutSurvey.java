package io.starling.node.transfer;

import io.starling.node.command.reply.Reply;
import io.starling.node.routing.SegmentRouter;
import io.starling.storage.id.KnownLayout;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;

/**
 * Asks every segment for its layout, once in each epoch of segment 0. If that has lost its latest
 * layouts, only the others have them, and a change that followed an older one would fork the
 * versions. Belongs to one event loop.
 */
public final class LayoutSurvey {

  private final SegmentRouter router;
  private final KnownLayout known;
  private final BitSet unanswered = new BitSet();
  private long epoch = -1;

  public LayoutSurvey(SegmentRouter router, KnownLayout known) {
    this.router = router;
    this.known = known;
  }

  public boolean isComplete(long epochOfFirst) {
    return epoch == epochOfFirst && unanswered.isEmpty();
  }

  /**
   * Asks those segments that have yet to answer.
   *
   * @param then takes OK, or the failure of one of them
   */
  public void run(long epochOfFirst, int segments, Consumer<Reply> then) {
    if (epoch != epochOfFirst) {
      epoch = epochOfFirst;
      unanswered.set(0, segments);
    }
    int[] asked = unanswered.stream().toArray();
    if (asked.length == 0) {
      then.accept(Reply.OK);
    }
    List<Reply> replies = new ArrayList<>();
    for (int segment : asked) {
      router.refreshLayout(
          segment,
          known,
          reply -> {
            boolean failed = reply instanceof Reply.Failure && !isBeingCreated(segment);
            if (!failed && epoch == epochOfFirst) {
              unanswered.clear(segment);
            }
            replies.add(failed ? reply : Reply.OK);
            if (replies.size() == asked.length) {
              then.accept(
                  replies.stream()
                      .filter(Reply.Failure.class::isInstance)
                      .findFirst()
                      .orElse(Reply.OK));
            }
          });
    }
  }

  /** It may never open. If it was added since, the segment before it tells that too. */
  private boolean isBeingCreated(int segment) {
    return segment == known.get().segmentCount() && known.get().state().getNextMembersCount() > 0;
  }
}
