package io.starling.node.routing;

import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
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
  private @Nullable Entry latest;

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

  private void admit(Entry entry) {
    Entry before = latest;
    latest = entry;
    if (before == null) {
      mixed = false;
    } else {
      entry.previous = before;
      before.next = entry;
      mixed |= before.kind != entry.kind;
    }
    if (mixed && (entry.kind != RequestKinds.READ || !held.isEmpty())) {
      entry.blocker = entry.firstBlockerFrom(before);
      if (entry.blocker != null) {
        held.add(entry);
        return;
      }
    }
    router.submit(entry.request, entry);
  }

  private void noteFailure(int segment, Reply.Failure failure) {
    if (!held.isEmpty()
        && (failure.code() == ErrorCode.CLUSTERDOWN || failure.code() == ErrorCode.TRYAGAIN)) {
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
      Entry blocker = entry.blocker;
      if (blocker == null) {
        continue;
      }
      Reply outage = outages.get(entry.segment);
      entry.blocker = outage == null ? entry.firstBlockerFrom(blocker) : null;
      if (outage != null) {
        entry.refused = true;
        entry.receive(outage);
      } else if (entry.blocker == null) {
        router.submit(entry.request, entry);
      }
    }
    held.removeIf(entry -> entry.blocker == null);
  }

  private final class Entry implements ReplyReceiver {
    private final SegmentRequest request;
    private final ReplyReceiver receiver;
    private final boolean endsWithReply;
    private final int segment;
    private final int kind;
    private final long position = nextPosition++;

    /** A finished entry keeps it, so that a search can go on from there. */
    private @Nullable Entry previous;

    private @Nullable Entry next;

    /** What it waits for; null once it is submitted. */
    private @Nullable Entry blocker;

    /** It was answered without being submitted. */
    private boolean refused;

    private boolean finished;

    Entry(SegmentRequest request, ReplyReceiver receiver, boolean endsWithReply) {
      this.request = request;
      this.receiver = receiver;
      this.endsWithReply = endsWithReply;
      this.segment = request.segment();
      this.kind = RequestKinds.of(request.command(), request.arguments());
    }

    /** Searches towards the oldest request. */
    private @Nullable Entry firstBlockerFrom(@Nullable Entry start) {
      for (Entry earlier = start; earlier != null; earlier = earlier.previous) {
        if (!earlier.finished && mustWaitFor(earlier)) {
          return earlier;
        }
        if (earlier.segment == segment && earlier.kind == kind && !earlier.refused) {
          // It was submitted, so it has waited for all that this one would.
          return null;
        }
      }
      return null;
    }

    private boolean mustWaitFor(Entry earlier) {
      boolean read = earlier.kind == RequestKinds.READ;
      return earlier.segment == segment
          ? earlier.blocker != null || (read && kind != RequestKinds.READ)
          : !read && earlier.kind != kind && RequestKinds.handsOverWork(kind);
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

    private void finish() {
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
      if (mixed && !held.isEmpty()) {
        resumeSoon();
      }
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
}
