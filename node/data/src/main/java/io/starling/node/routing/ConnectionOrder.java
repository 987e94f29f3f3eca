package io.starling.node.routing;

import io.starling.node.command.Command;
import io.starling.node.command.Misrouted;
import io.starling.node.command.Outgrown;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.storage.id.KnownLayout;
import io.starling.storage.id.SegmentLayout;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds back the requests of one client connection that must not pass earlier ones. A segment
 * evaluates a connection's writes in the order sent, which leaves three rules:
 *
 * <ol>
 *   <li>A write waits for the earlier reads of its segment. Another copy may answer a read, or it
 *       may be repeated, and it would then see the write. That ends once the local primary has
 *       evaluated it.
 *   <li>A write that {@linkplain RequestKinds#handsOverWork hands over work} waits for the earlier
 *       writes of other kinds in other segments.
 *   <li>Any request waits behind a held one of its segment.
 * </ol>
 *
 * <p>It also routes again what a segment refuses as {@linkplain Misrouted#STALE stale}, which adds
 * two rules. A request waits for the earlier ones of an older layout. And one that roams counts as
 * being in every segment.
 *
 * <p>A write that would wait for a {@linkplain FailedWrites lost} one is refused.
 *
 * <p>Other requests pass those that are held. The connection's request window bounds their number.
 * Belongs to the connection's event loop.
 */
public final class ConnectionOrder implements SegmentRouter {
  final FailedWrites losses = new FailedWrites();
  private final SegmentRouter router;
  private final Executor later;
  private final KnownLayout known;
  private SegmentLayout layout;
  private Runnable onAdoption = () -> {};

  /** In the order of their arrival. */
  private final List<OrderedRequest> held = new ArrayList<>();

  /** The end of the list of unfinished requests. */
  private @Nullable Unfinished latest;

  /** Whether that list may have several kinds. Requests of one kind never wait for each other. */
  private boolean mixed;

  /**
   * Segments that have just refused a request as unavailable or locked. Their held requests get the
   * same error, or each would wait for a timeout of its own.
   */
  private Map<Integer, Reply> failedSegments = Collections.emptyMap();

  /**
   * Whether that list may have requests that roam, or are of an older layout. Implies {@link
   * #mixed}.
   */
  private boolean irregular;

  /** Whether refused requests have yet to join {@link #held}. */
  private boolean hasReturned;

  private boolean strict;
  private boolean refreshing;
  private boolean resumeScheduled;
  private long nextPosition;

  /**
   * @param later runs a task in this loop, after the step that delivered a reply
   */
  public ConnectionOrder(SegmentRouter router, KnownLayout known, Executor later) {
    this.router = router;
    this.later = later;
    this.known = known;
    this.layout = known.get();
  }

  /** The layout by which to route. The context of each request must name its version. */
  public SegmentLayout layout() {
    return layout;
  }

  public FailedWrites losses() {
    return losses;
  }

  public void setOrdering(Ordering ordering) {
    strict = ordering == Ordering.STRICT;
  }

  /** Takes the reply to a write that all later commands of the connection have waited for. */
  public void noteAwaitedWrite(Reply reply) {
    if (FailedWrites.isLoss(reply) || Misrouted.isStale(reply)) {
      losses.stopAll(reply);
      held.forEach(entry -> entry.followsLoss |= entry.isClientWrite);
      resumeIfHeld();
    }
  }

  /** Sets what runs when {@link #layout} has changed. */
  public void onAdoption(Runnable listener) {
    onAdoption = listener;
  }

  /** Adopts the node's layout. Not between routing a request and submitting it. */
  public void catchUp() {
    SegmentLayout next = known.get();
    if (next.version() > layout.version()) {
      layout = next;
      mixed = true;
      irregular = true;
      if (losses.any()) {
        losses.stopAll(FailedWrites.REFUSAL);
      }
      onAdoption.run();
      resumeSoon();
    }
  }

  /** Adopts the layout that a segment has. The reply is a failure if it does not answer. */
  public void refresh(int segment, Consumer<Reply> then) {
    router.refreshLayout(
        segment,
        known,
        reply ->
            later.execute(() -> {
              catchUp();
              then.accept(reply);
            }));
  }

  @Override
  public void submit(SegmentRequest request, ReplyReceiver reply) {
    admit(new OrderedRequest(this, request, reply, /* endsWithReply= */ true, nextPosition++));
  }

  /**
   * Submits a read that its caller may repeat after the reply.
   *
   * @param finisher is first given a task to run once when the result is final; later writes of the
   *     segment wait until then
   */
  public void submitRepeatable(
      SegmentRequest read, ReplyReceiver reply, Consumer<Runnable> finisher) {
    OrderedRequest entry =
        new OrderedRequest(this, read, reply, /* endsWithReply= */ false, nextPosition++);
    finisher.accept(entry::finish);
    admit(entry);
  }

  /** Whether a request of this command could be submitted now. It must be able to form a run. */
  public boolean admitsAtOnce(Command command, int segment) {
    Unfinished last = latest;
    int kind = RequestKinds.of(command, List.of());
    if (last == null || (!mixed && last.kind == kind)) {
      return true;
    }
    return (kind == RequestKinds.READ && !irregular && held.isEmpty())
        || (!hasReturned && firstBlockerFrom(last, segment, kind, /* roams= */ false) == null);
  }

  /** Submits a run, for each request of which {@link #admitsAtOnce} has just been true. */
  public void submitAdmitted(RequestRun run, RunReceiver replies) {
    OrderedRun entry = new OrderedRun(this, run, replies, /* endsWithReplies= */ true);
    append(entry);
    router.submit(run, entry);
  }

  /** The same for reads that may be repeated; see {@link #submitRepeatable}. */
  public void submitAdmittedRepeatable(
      RequestRun reads, RunReceiver replies, Consumer<Runnable> finisher) {
    OrderedRun entry = new OrderedRun(this, reads, replies, /* endsWithReplies= */ false);
    finisher.accept(entry::finish);
    append(entry);
    router.submit(reads, entry);
  }

  /** Whether every request is finished. */
  public boolean isIdle() {
    return latest == null;
  }

  private void append(Unfinished entry) {
    Unfinished before = latest;
    latest = entry;
    if (before == null) {
      mixed = false;
      irregular = false;
    } else {
      entry.previous = before;
      before.next = entry;
      mixed |= before.kind != entry.kind;
    }
  }

  private void admit(OrderedRequest entry) {
    append(entry);
    if (entry.context.layoutVersion() != layout.version() || entry.context.roams()) {
      entry.rerouteIfOutdated();
      mixed = true;
      irregular = true;
    }
    if (losses.stops(entry, irregular)) {
      losses.add(entry.segment, entry.kind, FailedWrites.REFUSAL);
      refuse(entry, FailedWrites.REFUSAL);
      return;
    }
    if (mixed && (entry.kind != RequestKinds.READ || irregular || !held.isEmpty())) {
      entry.blocker = entry.firstBlocker(entry.previous);
      if (entry.blocker != null) {
        held.add(entry);
        return;
      }
    }
    router.submit(entry.request, entry);
  }

  /** What a request must wait for. Searches towards the oldest request. */
  @Nullable Unfinished firstBlockerFrom(
      @Nullable Unfinished start, int segment, int kind, boolean roams) {
    for (Unfinished earlier = start; earlier != null; earlier = earlier.previous) {
      if (!earlier.finished
          && (earlier.blocks(segment, kind)
              || (irregular && earlier.blocksAcrossSegments(segment, kind, roams)))) {
        return earlier;
      }
      if (earlier instanceof OrderedRequest same
          && same.segment == segment
          && same.kind == kind
          && !same.refused
          && (!irregular || (same.context.roams() == roams && !same.isOutdated()))) {
        // It was submitted, so it has waited for all that this one would.
        return null;
      }
    }
    return null;
  }

  long takePositions(int requests) {
    nextPosition += requests;
    return nextPosition - requests;
  }

  boolean holdsAny() {
    return !held.isEmpty();
  }

  /** The last of the list has finished. */
  void endAt(@Nullable Unfinished last) {
    latest = last;
  }

  /** A segment has refused a request as stale. */
  void returned() {
    hasReturned = true;
    mixed = true;
    irregular = true;
    resumeSoon();
  }

  void resumeIfHeld() {
    if (mixed && !held.isEmpty()) {
      resumeSoon();
    }
  }

  /** A request that was submitted has failed. It is still in the list. */
  void noteFailure(Unfinished failed, int segment, Reply.Failure failure) {
    if (failed.isClientWrite && FailedWrites.isLoss(failure)) {
      losses.countAfter(segment, failed.lossesKnownIn(segment));
      noteLoss(failed, segment, failure);
    }
    if (!failure.equals(FailedWrites.REFUSAL)) {
      noteOutage(segment, failure);
    }
  }

  /** Those that are under way are marked too, since a segment may return them as stale. */
  private void noteLoss(Unfinished lost, int segment, Reply reply) {
    losses.add(segment, lost.kind, reply);
    if (strict || irregular) {
      losses.stopAll(reply);
    }
    int widenings = losses.widenings();
    if (lost.judgedAtWidenings == widenings) {
      return; // An earlier pass has marked all that this one would.
    }
    for (Unfinished later = lost; later != null; later = later.next) {
      later.judgedAtWidenings = widenings;
      later.followsLoss |= losses.stops(later, irregular);
      if (later.followsLoss && later instanceof OrderedRequest entry && entry.blocker != null) {
        losses.add(entry.segment, entry.kind, FailedWrites.REFUSAL);
      }
    }
    resumeIfHeld();
  }

  private static void refuse(OrderedRequest entry, Reply reply) {
    entry.blocker = null;
    entry.refused = true;
    entry.receive(reply);
  }

  private void noteOutage(int segment, Reply.Failure failure) {
    if (!held.isEmpty()
        && (failure.code() == ErrorCode.CLUSTERDOWN || failure.code() == ErrorCode.TRYAGAIN)
        && !Outgrown.is(failure)) {
      if (failedSegments.isEmpty()) {
        failedSegments = new TreeMap<>();
      }
      failedSegments.put(segment, failure);
      resumeSoon();
    }
  }

  private void resumeSoon() {
    if (!resumeScheduled) {
      resumeScheduled = true;
      later.execute(this::resume);
    }
  }

  /** By index, because a reply may come at once and cause further requests. */
  private void resume() {
    resumeScheduled = false;
    if (hasReturned) {
      holdReturned();
    }
    Map<Integer, Reply> outages = failedSegments;
    failedSegments = Collections.emptyMap();
    List<OrderedRequest> released = new ArrayList<>();
    for (int i = 0; i < held.size(); i++) {
      OrderedRequest entry = held.get(i);
      Unfinished blocker = entry.blocker;
      if (blocker == null) {
        continue;
      }
      Reply outage = outages.get(entry.segment);
      if (outage != null && entry.isClientWrite) {
        noteLoss(entry, entry.segment, outage);
      }
      if (outage != null || entry.followsLoss) {
        refuse(entry, outage == null ? FailedWrites.REFUSAL : outage);
        continue;
      }
      entry.blocker = nextBlocker(entry, blocker);
      if (entry.blocker == null) {
        entry.lossesKnown = losses.counts();
        released.add(entry);
      }
      // A read goes at once: its evaluation may release the next write in this pass.
      if (entry.blocker == null && !ReleasedWrites.fits(entry)) {
        ReleasedWrites.submit(released, router);
        released.clear();
      }
    }
    ReleasedWrites.submit(released, router);
    held.removeIf(entry -> entry.blocker == null);
  }

  private void holdReturned() {
    hasReturned = false;
    held.clear();
    for (Unfinished each = latest; each != null; each = each.previous) {
      if (each instanceof OrderedRequest entry && entry.blocker != null) {
        held.add(entry);
      }
    }
    Collections.reverse(held);
    catchUp();
  }

  private @Nullable Unfinished nextBlocker(OrderedRequest entry, Unfinished blocker) {
    if (irregular && entry.rerouteIfOutdated()) {
      return entry.firstBlocker(entry.previous);
    }
    if (blocker != entry) {
      return entry.firstBlocker(blocker);
    }
    if (!refreshing) {
      refreshFor(entry.segment);
    }
    return entry;
  }

  /** Each further attempt needs a later layout, which bounds their number. */
  private void refreshFor(int segment) {
    int refusedVersion = layout.version();
    refreshing = true;
    refresh(
        segment,
        reply -> {
          refreshing = false;
          if (layout.version() == refusedVersion) {
            noteOutage(segment, (Reply.Failure) Misrouted.STALE);
          }
          resumeSoon();
        });
  }
}
