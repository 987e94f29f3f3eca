package io.starling.node.client.keys;

import io.starling.node.command.Misrouted;
import io.starling.node.command.keyspace.ScanCursor;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.Levels;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.storage.id.SegmentLayout;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One SCAN: goes on from a cursor until enough keys are found, through several segments where they
 * hold few. An error of a segment is the answer; the client asks again with the cursor it has, so
 * no key is missed. A refusal because of a transfer ends the call early instead, since a long call
 * might never fit between two transfers.
 */
final class ScanStep {
  /**
   * Questions that a segment answers only in part. After these, SCAN returns what it has, perhaps
   * nothing.
   */
  private static final int PARTIAL_ANSWERS_MAX = 32;

  /** All questions. A small database of any elastic layout is finished in one call. */
  private static final int QUESTIONS_MAX = SegmentLayout.ELASTIC_SEGMENTS_MAX + PARTIAL_ANSWERS_MAX;

  private static final int COUNT_DEFAULT = 10;
  private static final byte[] SCAN = WholeKeyspace.ascii("segment.scan");

  private final SegmentRouter router;
  private final SegmentLayout layout;
  private final int[] segments;
  private final List<byte[]> arguments;
  private final Levels levels;
  private final List<Reply> found = new ArrayList<>();
  private int answers;
  private int partialAnswers;

  ScanStep(
      SegmentRouter router,
      SegmentLayout layout,
      int[] segments,
      List<byte[]> arguments,
      Levels levels) {
    this.layout = layout;
    this.router = router;
    this.segments = segments;
    this.arguments = arguments;
    this.levels = levels;
  }

  void from(ScanCursor cursor, ReplyReceiver reply) {
    ScanCursor start = nearest(cursor);
    if (start == null) {
      reply.receive(answer(ScanCursor.START));
    } else {
      Progress progress = new Progress(start, reply);
      new SegmentWalk(progress.ahead, progress).start(question(start));
    }
  }

  /** The cursor itself, or the next segment that this port covers; null behind the last. */
  private @Nullable ScanCursor nearest(@Nullable ScanCursor cursor) {
    return cursor == null
        ? null
        : cursor.within(segment -> Arrays.binarySearch(segments, segment) >= 0, layout);
  }

  private SegmentRequest question(ScanCursor cursor) {
    List<byte[]> question = new ArrayList<>(arguments);
    question.set(0, SCAN);
    question.set(1, WholeKeyspace.ascii(Long.toString(cursor.placeToAsk(layout))));
    return new SegmentRequest(cursor.segment(), question, levels);
  }

  private Reply answer(ScanCursor next) {
    return new Reply.Array(List.of(Reply.Bulk.of(next.format(layout)), new Reply.Array(found)));
  }

  /** COUNT, if it was given and makes sense; whether it does the segment says. */
  private long wantedCount() {
    for (int i = 2; i + 1 < arguments.size(); i += 2) {
      if (new String(arguments.get(i), StandardCharsets.US_ASCII).equalsIgnoreCase("count")) {
        try {
          return Long.parseLong(new String(arguments.get(i + 1), StandardCharsets.US_ASCII));
        } catch (NumberFormatException notANumber) {
          return COUNT_DEFAULT;
        }
      }
    }
    return COUNT_DEFAULT;
  }

  private final class Progress implements SegmentWalk.Steps {
    private final ReplyReceiver reply;
    private final long wanted = wantedCount();
    private final ReadAhead ahead = new ReadAhead(router, this::firstQuestion);
    private ScanCursor at;

    private Progress(ScanCursor start, ReplyReceiver reply) {
      this.at = start;
      this.reply = reply;
    }

    @Override
    public @Nullable SegmentRequest after(Reply answer) {
      answers++;
      if (!(answer instanceof Reply.Array array)) {
        reply.receive(Misrouted.isStale(answer) && answers > 1 ? answer(at) : answer);
        return null;
      }
      SegmentPage page = SegmentPage.of(array);
      found.addAll(page.keys());
      partialAnswers += page.isLast() ? 0 : 1;
      ScanCursor next = nearest(at.after(page.nextPlace(), layout));
      if (next == null) {
        reply.receive(answer(ScanCursor.START));
        return null;
      }
      if (found.size() >= wanted
          || answers == QUESTIONS_MAX
          || partialAnswers == PARTIAL_ANSWERS_MAX) {
        reply.receive(answer(next));
        return null;
      }
      at = next;
      if (page.isLast()) {
        int index = Arrays.binarySearch(segments, next.segment());
        ahead.advance(Arrays.stream(segments, index, segments.length), segmentsNeeded());
      }
      return question(next);
    }

    private SegmentRequest firstQuestion(int segment) {
      return question(at.startOf(segment));
    }

    /** If they hold as many keys as those so far. */
    private long segmentsNeeded() {
      return (long) ((double) (wanted - found.size()) * answers / found.size());
    }
  }
}
