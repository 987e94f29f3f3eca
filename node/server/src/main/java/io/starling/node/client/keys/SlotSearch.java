package io.starling.node.client.keys;

import io.starling.node.command.reply.Reply;
import io.starling.node.routing.Levels;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The keys of one slot, found page by page in its segment and in the homes of groups. */
final class SlotSearch {
  private static final byte[] COUNT = WholeKeyspace.ascii("segment.count-in-slot");
  private static final byte[] KEYS = WholeKeyspace.ascii("segment.keys-in-slot");

  private final SegmentRouter router;
  private final int[] segments;
  private final int slot;
  private final Levels levels;
  private final List<Reply> found = new ArrayList<>();
  private long count;
  private int at;

  SlotSearch(SegmentRouter router, int[] segments, int slot, Levels levels) {
    this.router = router;
    this.segments = segments;
    this.slot = slot;
    this.levels = levels;
  }

  void count(ReplyReceiver reply) {
    walk(COUNT, answer -> afterCount(answer, reply));
  }

  void keys(long keyCountMax, ReplyReceiver reply) {
    walk(KEYS, answer -> afterKeys(answer, keyCountMax, reply));
  }

  private void walk(byte[] name, SegmentWalk.Steps steps) {
    ReadAhead ahead = new ReadAhead(router, segment -> question(segment, name, 0));
    SegmentWalk.Steps reading =
        answer -> {
          int before = at;
          SegmentRequest next = steps.after(answer);
          if (next != null && at > before) {
            ahead.advance(Arrays.stream(segments, at, segments.length), segments.length);
          }
          return next;
        };
    new SegmentWalk(ahead, reading).start(question(segments[0], name, 0));
  }

  private SegmentRequest question(int segment, byte[] name, long place) {
    byte[] cursor = WholeKeyspace.ascii(Long.toString(place));
    byte[] wanted = WholeKeyspace.ascii(Integer.toString(slot));
    return new SegmentRequest(segment, List.of(name, wanted, cursor), levels);
  }

  private @Nullable SegmentRequest afterCount(Reply answer, ReplyReceiver reply) {
    if (!(answer instanceof Reply.Array array)) {
      reply.receive(answer);
      return null;
    }
    SegmentPage page = SegmentPage.of(array);
    count += ((Reply.Number) page.found()).value();
    if (page.isLast() && ++at == segments.length) {
      reply.receive(Reply.number(count));
      return null;
    }
    return question(segments[at], COUNT, page.nextPlace());
  }

  private @Nullable SegmentRequest afterKeys(Reply answer, long keyCountMax, ReplyReceiver reply) {
    if (!(answer instanceof Reply.Array array)) {
      reply.receive(answer);
      return null;
    }
    SegmentPage page = SegmentPage.of(array);
    for (Reply key : page.keys()) {
      if (found.size() < keyCountMax) {
        found.add(key);
      }
    }
    if ((page.isLast() && ++at == segments.length) || found.size() >= keyCountMax) {
      reply.receive(new Reply.Array(found));
      return null;
    }
    return question(segments[at], KEYS, page.nextPlace());
  }
}
