package io.starling.node.client.keys;

import io.starling.node.command.ClientContext;
import io.starling.node.command.Misrouted;
import io.starling.node.command.keyspace.ScanCursor;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.reply.ReplyBuffer;
import io.starling.node.routing.Levels;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.node.transaction.KeyIndex;
import io.starling.node.transaction.RequestMemory;
import io.starling.node.transfer.LayoutTask;
import io.starling.storage.entry.Key;
import io.starling.storage.id.KnownLayout;
import io.starling.storage.id.SegmentLayout;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * KEYS: walks through all segments a page at a time. RESP wants the number of keys before the first
 * of them, so they are collected. Many of them need a share of the {@link RequestMemory}; if that
 * cannot grow, the search gives it up, queues for more, and starts again.
 *
 * <p>During transfers it goes the way of a SCAN, and drops the keys that it meets twice.
 */
final class KeysSearch {
  /** So much may be collected without a share. */
  private static final long FREE_BYTES = 4L << 20;

  /** What the index of distinct keys takes for each, besides the name. */
  private static final int INDEX_OVERHEAD_BYTES = 48;

  /** Some transfers send every pass back, for as long as their merge takes. */
  private static final int PASSES_MAX = 4;

  private static final byte[] SCAN = WholeKeyspace.ascii("segment.scan");
  private static final byte[] MATCH = WholeKeyspace.ascii("MATCH");
  private static final byte[] COUNT = WholeKeyspace.ascii("COUNT");
  private static final byte[] PAGE_SIZE = WholeKeyspace.ascii("1000");

  private final SegmentRouter router;
  private final KnownLayout layouts;
  private final IntPredicate covers;
  private final byte[] pattern;
  private final Levels levels;
  private final ClientContext context;
  private final Caller caller;
  private final RequestMemory memory;
  private final ReplyReceiver reply;
  private final Runnable ifOutrun;

  /** Roles may move meanwhile, so a segment stays once it was covered. */
  private final BitSet segments = new BitSet();

  private SegmentLayout layout;
  private ReadAhead ahead;
  private ScanCursor at = ScanCursor.START;
  private ReplyBuffer found = new ReplyBuffer();

  /** Null as long as no transfer is expected. */
  private @Nullable KeyIndex distinct;

  private long distinctBytes;
  private long shareBytes;
  private int passes = 1;

  /**
   * @param ifOutrun answers instead, if transfers keep the search from ending
   */
  KeysSearch(
      SegmentRouter router,
      KnownLayout layouts,
      IntPredicate covers,
      byte[] pattern,
      Caller caller,
      RequestMemory memory,
      ReplyReceiver reply,
      Runnable ifOutrun) {
    this.ifOutrun = ifOutrun;
    this.caller = caller;
    this.memory = memory;
    this.router = router;
    this.layouts = layouts;
    this.layout = layouts.get();
    this.covers = covers;
    this.pattern = pattern;
    this.levels = caller.levels();
    this.context = caller.context();
    this.reply = reply;
    this.ahead = new ReadAhead(router, this::firstQuestion);
  }

  void start() {
    start(/* expectsTransfers= */ !LayoutTask.all(layout).isEmpty());
  }

  private void start(boolean expectsTransfers) {
    at = ScanCursor.START;
    found = new ReplyBuffer();
    distinct = expectsTransfers ? new KeyIndex() : null;
    distinctBytes = 0;
    walk();
  }

  /** Goes on by the latest layout. */
  private void walk() {
    layout = layouts.get();
    IntStream.range(0, layout.segmentCount()).filter(covers).forEach(segments::set);
    SegmentRequest first = questionAt(at.under(layout));
    if (first != null) {
      ahead = new ReadAhead(router, this::firstQuestion);
      new SegmentWalk(ahead, this::after).start(first);
    }
  }

  /** Null if the search has ended. */
  private @Nullable SegmentRequest questionAt(@Nullable ScanCursor cursor) {
    ScanCursor next = cursor == null ? null : cursor.within(segments::get, layout);
    if (next == null) {
      finish(new Reply.Array(found.toList()));
      return null;
    }
    boolean goesBack = next.pass() == ScanCursor.Pass.FIRST && next.descents() > at.descents();
    if (goesBack && ++passes > PASSES_MAX) {
      memory.release(shareBytes);
      ifOutrun.run();
      return null;
    }
    at = next;
    return question(at);
  }

  private SegmentRequest firstQuestion(int segment) {
    return question(at.startOf(segment));
  }

  private SegmentRequest question(ScanCursor cursor) {
    byte[] place = WholeKeyspace.ascii(Long.toString(cursor.placeToAsk(layout)));
    List<byte[]> arguments = List.of(SCAN, place, MATCH, pattern, COUNT, PAGE_SIZE);
    return new SegmentRequest(cursor.segment(), arguments, levels)
        .in(context.routedBy(layout.version()));
  }

  private @Nullable SegmentRequest after(Reply answer) {
    if (Misrouted.isStale(answer)) {
      router.refreshLayout(at.segment(), layouts, ignored -> reroute());
      return null;
    }
    if (!(answer instanceof Reply.Array array)) {
      finish(answer);
      return null;
    }
    SegmentPage page = SegmentPage.of(array);
    page.keys().forEach(this::add);
    long bytes = found.heapBytes() + distinctBytes;
    if (bytes > Math.max(FREE_BYTES, shareBytes) && !growShare(bytes)) {
      return null;
    }
    SegmentRequest next = questionAt(at.after(page.nextPlace(), layout));
    if (next != null && page.isLast()) {
      // Early answers are outside the share: as much as is free, if they are like those so far.
      long segmentBytes = bytes / segments.get(0, at.segment() + 1).cardinality();
      ahead.advance(
          IntStream.range(at.segment(), layout.segmentCount()).filter(segments::get),
          FREE_BYTES / Math.max(1, segmentBytes));
    }
    return next;
  }

  /** Each further walk needs a later layout, which bounds their number. */
  private void reroute() {
    if (layouts.get().version() == layout.version()) {
      finish(Misrouted.STALE);
    } else if (distinct == null) {
      start(/* expectsTransfers= */ true);
    } else {
      walk();
    }
  }

  private void add(Reply key) {
    if (distinct != null) {
      byte[] name = ((Reply.Bulk) key).bytes();
      int known = distinct.size();
      if (distinct.add(0, Key.of(name)) < known) {
        return;
      }
      distinctBytes += name.length + INDEX_OVERHEAD_BYTES;
    }
    found.add(key);
  }

  /** Returns false if this walk ends, with an error or to start again. */
  private boolean growShare(long bytes) {
    if (bytes > memory.bytesMax()) {
      finish(
          Reply.failure(
              ErrorCode.ERR,
              "matching keys exceed "
                  + memory.bytesMax()
                  + " bytes (large-request-memory); use SCAN instead"));
      return false;
    }
    if (memory.tryGrow(bytes - shareBytes)) {
      shareBytes = bytes;
      return true;
    }
    memory.release(shareBytes);
    boolean expectsTransfers = distinct != null;
    found = new ReplyBuffer();
    distinct = null;
    ahead = new ReadAhead(router, this::firstQuestion);
    // Segments hold about equally many keys.
    long expected =
        bytes / segments.get(0, at.segment() + 1).cardinality() * segments.cardinality();
    shareBytes = Math.min(memory.bytesMax(), Math.max(2 * bytes, expected));
    memory.acquire(shareBytes, () -> caller.runLater(() -> start(expectsTransfers)));
    return false;
  }

  /** The connection counts a large reply itself. */
  private void finish(Reply answer) {
    reply.receive(answer);
    memory.release(shareBytes);
  }
}
