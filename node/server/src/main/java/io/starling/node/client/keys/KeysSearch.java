package io.starling.node.client.keys;

import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.reply.ReplyBuffer;
import io.starling.node.routing.Levels;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.node.transaction.RequestMemory;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * KEYS: walks through all segments a page at a time. RESP wants the number of keys before the first
 * of them, so they are collected. Many of them need a share of the {@link RequestMemory}; if that
 * cannot grow, the search gives it up, queues for more, and starts again.
 */
final class KeysSearch {
  /** So much may be collected without a share. */
  private static final long FREE_BYTES = 4L << 20;

  private static final byte[] SCAN = WholeKeyspace.ascii("segment.scan");
  private static final byte[] MATCH = WholeKeyspace.ascii("MATCH");
  private static final byte[] COUNT = WholeKeyspace.ascii("COUNT");
  private static final byte[] PAGE_SIZE = WholeKeyspace.ascii("1000");

  private final SegmentRouter router;
  private final int[] segments;
  private final Levels levels;
  private final Caller caller;
  private final RequestMemory memory;
  private final ReplyReceiver reply;
  private ReplyBuffer found = new ReplyBuffer();
  private long shareBytes;
  private int at;

  KeysSearch(
      SegmentRouter router,
      int[] segments,
      Caller caller,
      RequestMemory memory,
      ReplyReceiver reply) {
    this.caller = caller;
    this.memory = memory;
    this.router = router;
    this.segments = segments;
    this.levels = caller.levels();
    this.reply = reply;
  }

  void start(byte[] pattern) {
    if (segments.length == 0) {
      finish(Reply.EMPTY_ARRAY);
    } else {
      new SegmentWalk(router, answer -> after(answer, pattern)).start(question(0, pattern));
    }
  }

  private SegmentRequest question(long place, byte[] pattern) {
    byte[] cursor = WholeKeyspace.ascii(Long.toString(place));
    List<byte[]> arguments = List.of(SCAN, cursor, MATCH, pattern, COUNT, PAGE_SIZE);
    return new SegmentRequest(segments[at], arguments, levels);
  }

  private @Nullable SegmentRequest after(Reply answer, byte[] pattern) {
    if (!(answer instanceof Reply.Array array)) {
      finish(answer);
      return null;
    }
    SegmentPage page = SegmentPage.of(array);
    page.keys().forEach(found::add);
    long bytes = found.heapBytes();
    if (bytes > Math.max(FREE_BYTES, shareBytes) && !growShare(bytes, pattern)) {
      return null;
    }
    if (page.isLast() && ++at == segments.length) {
      finish(new Reply.Array(found.toList()));
      return null;
    }
    return question(page.nextPlace(), pattern);
  }

  /** Returns false if this walk ends, with an error or to start again. */
  private boolean growShare(long bytes, byte[] pattern) {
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
    found = new ReplyBuffer();
    // Segments hold about equally many keys.
    shareBytes =
        Math.min(memory.bytesMax(), Math.max(2 * bytes, bytes / (at + 1) * segments.length));
    at = 0;
    memory.acquire(shareBytes, () -> caller.runLater(() -> start(pattern)));
    return false;
  }

  /** The connection counts a large reply itself. */
  private void finish(Reply answer) {
    reply.receive(answer);
    memory.release(shareBytes);
  }
}
