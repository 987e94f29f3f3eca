package io.starling.node.routing;

import io.starling.node.command.Command;
import io.starling.node.command.Outgrown;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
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
 *       may be repeated, and it would then see the write.
 *   <li>A write that {@linkplain RequestKinds#handsOverWork hands over work} waits for the earlier
 *       writes of other kinds in other segments.
 *   <li>Any request waits behind a held one of its segment.
 * </ol>
 *
 * <p>Other requests pass those that are held. The connection's request window bounds their number.
 * Belongs to the connection's event loop.
 */
public final class ConnectionOrder implements SegmentRouter {
  private final SegmentRouter router;
  private final Executor later;

  /** In the order of their arrival. */
  private final List<Entry> held = new ArrayList<>();

  /** The end of the list of unfinished requests. */
  private @Nullable Unfinished latest;

  /** Whether that list may have several kinds. Requests of one kind never wait for each other. */
  private boolean mixed;

  /**
   * Segments that have just refused a request as unavailable or locked. Their held requests get the
   * same error, or each would wait for a timeout of its own.
   */
  private Map<Integer, Reply> failedSegments = Collections.emptyMap();

  private boolean resumeScheduled;
  private long nextPosition;

  /**
   * @param later runs a task in this loop, after the step that delivered a reply
   */
  public ConnectionOrder(SegmentRouter router, Executor later) {
    this.router = router;
    this.later = later;
  }

  @Override
  public void submit(SegmentRequest request, ReplyReceiver reply) {
    admit(new Entry(request, reply, /* endsWithReply= */ true));
  }

  /**
   * Submits a read that its caller may repeat after the reply.
   *
   * @param finisher is first given a task to run once when the result is final; later writes of the
   *     segment wait until then
   */
  public void submitRepeatable(
      SegmentRequest read, ReplyReceiver reply, Consumer<Runnable> finisher) {
    Entry entry = new Entry(read, reply, /* endsWithReply= */ false);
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
    return held.isEmpty()
        && (kind == RequestKinds.READ || firstBlockerFrom(last, segment, kind) == null);
  }

  /** Submits a run, for each request of which {@link #admitsAtOnce} has just been true. */
  public void submitAdmitted(RequestRun run, RunReceiver replies) {
    Run entry = new Run(run, replies, /* endsWithReplies= */ true);
    append(entry);
    router.submit(run, entry);
  }

  /** The same for reads that may be repeated; see {@link #submitRepeatable}. */
  public void submitAdmittedRepeatable(
      RequestRun reads, RunReceiver replies, Consumer<Runnable> finisher) {
    Run entry = new Run(reads, replies, /* endsWithReplies= */ false);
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
    } else {
      entry.previous = before;
      before.next = entry;
      mixed |= before.kind != entry.kind;
    }
  }

  private void admit(Entry entry) {
    append(entry);
    if (mixed && (entry.kind != RequestKinds.READ || !held.isEmpty())) {
      entry.blocker = firstBlockerFrom(entry.previous, entry.segment, entry.kind);
      if (entry.blocker != null) {
        held.add(entry);
        return;
      }
    }
    router.submit(entry.request, entry);
  }

  /** What a request must wait for. Searches towards the oldest request. */
  private static @Nullable Unfinished firstBlockerFrom(
      @Nullable Unfinished start, int segment, int kind) {
    for (Unfinished earlier = start; earlier != null; earlier = earlier.previous) {
      if (!earlier.finished && earlier.blocks(segment, kind)) {
        return earlier;
      }
      if (earlier instanceof Entry same
          && same.segment == segment
          && same.kind == kind
          && !same.refused) {
        // It was submitted, so it has waited for all that this one would.
        return null;
      }
    }
    return null;
  }

  private void noteFailure(int segment, Reply.Failure failure) {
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
    Map<Integer, Reply> outages = failedSegments;
    failedSegments = Collections.emptyMap();
    for (int i = 0; i < held.size(); i++) {
      Entry entry = held.get(i);
      Unfinished blocker = entry.blocker;
      if (blocker == null) {
        continue;
      }
      Reply outage = outages.get(entry.segment);
      entry.blocker = outage == null ? firstBlockerFrom(blocker, entry.segment, entry.kind) : null;
      if (outage != null) {
        entry.refused = true;
        entry.receive(outage);
      } else if (entry.blocker == null) {
        router.submit(entry.request, entry);
      }
    }
    held.removeIf(entry -> entry.blocker == null);
  }

  /** A request or a run in the list. */
  private abstract class Unfinished {
    final int kind;
    final long position;

    /** A finished one keeps it, so that a search can go on from there. */
    @Nullable Unfinished previous;

    @Nullable Unfinished next;
    boolean finished;

    Unfinished(int kind, int requests) {
      this.kind = kind;
      this.position = nextPosition;
      nextPosition += requests;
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
        latest = previous;
      }
      resumeIfHeld();
    }

    final void resumeIfHeld() {
      if (mixed && !held.isEmpty()) {
        resumeSoon();
      }
    }
  }

  private final class Entry extends Unfinished implements ReplyReceiver {
    private final SegmentRequest request;
    private final ReplyReceiver receiver;
    private final boolean endsWithReply;
    private final int segment;

    /** What it waits for; null once it is submitted. */
    private @Nullable Unfinished blocker;

    /** It was answered without being submitted. */
    private boolean refused;

    Entry(SegmentRequest request, ReplyReceiver receiver, boolean endsWithReply) {
      super(RequestKinds.of(request.command(), request.arguments()), 1);
      this.request = request;
      this.receiver = receiver;
      this.endsWithReply = endsWithReply;
      this.segment = request.segment();
    }

    @Override
    boolean blocks(int laterSegment, int laterKind) {
      return (segment == laterSegment && blocker != null)
          || blocks(segment == laterSegment, laterKind);
    }

    @Override
    public void receive(Reply reply) {
      if (reply instanceof Reply.Failure failure && !refused) {
        noteFailure(segment, failure);
      }
      if (endsWithReply) {
        finish();
      }
      receiver.receive(reply);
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
    public boolean reserve(long replyBytes) {
      return receiver.reserve(replyBytes);
    }
  }

  private final class Run extends Unfinished implements RunReceiver {
    private final RequestRun run;
    private final RunReceiver receiver;
    private final boolean endsWithReplies;
    private long unfinished;

    Run(RequestRun run, RunReceiver receiver, boolean endsWithReplies) {
      super(RequestKinds.of(run.command(), List.of()), run.size());
      this.run = run;
      this.receiver = receiver;
      this.endsWithReplies = endsWithReplies;
      this.unfinished = run.all();
    }

    @Override
    boolean blocks(int laterSegment, int laterKind) {
      if (!blocks(/* sameSegment= */ kind == RequestKinds.READ, laterKind)) {
        return false;
      }
      for (long left = unfinished; left != 0; left &= left - 1) {
        if (blocks(run.segment(Long.numberOfTrailingZeros(left)) == laterSegment, laterKind)) {
          return true;
        }
      }
      return false;
    }

    @Override
    public void receive(long answered) {
      for (long left = held.isEmpty() ? 0 : answered; left != 0; left &= left - 1) {
        int index = Long.numberOfTrailingZeros(left);
        if (run.reply(index) instanceof Reply.Failure failure) {
          noteFailure(run.segment(index), failure);
        }
      }
      unfinished &= endsWithReplies ? ~answered : -1L;
      if (unfinished == 0) {
        finish();
      } else {
        resumeIfHeld();
      }
      receiver.receive(answered);
    }

    @Override
    public long connection() {
      return receiver.connection();
    }

    @Override
    public long position(int index) {
      return position + index;
    }

    @Override
    public boolean reserve(int index, long replyBytes) {
      return receiver.reserve(index, replyBytes);
    }
  }
}
