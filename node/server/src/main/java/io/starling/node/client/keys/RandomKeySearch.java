package io.starling.node.client.keys;

import io.starling.node.command.SegmentView;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.Levels;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * RANDOMKEY: a random place of a random segment, and the segments after it while they are empty.
 * Keys are equally likely as far as segments are equally full.
 */
final class RandomKeySearch {
  private static final byte[] RANDOM = WholeKeyspace.ascii("segment.random");

  private final SegmentRouter router;
  private final int[] segments;
  private final Levels levels;
  private final ReplyReceiver reply;
  private int answers;

  RandomKeySearch(SegmentRouter router, int[] segments, Levels levels, ReplyReceiver reply) {
    this.router = router;
    this.segments = segments;
    this.levels = levels;
    this.reply = reply;
  }

  void start(RandomGenerator random) {
    if (segments.length == 0) {
      reply.receive(Reply.NIL);
      return;
    }
    int first = random.nextInt(segments.length);
    byte[] place = WholeKeyspace.ascii(Long.toString(random.nextLong(SegmentView.CURSOR_LIMIT)));
    IntFunction<SegmentRequest> question =
        segment -> new SegmentRequest(segment, List.of(RANDOM, place), levels);
    IntUnaryOperator segmentAt = step -> segments[(first + step) % segments.length];
    ReadAhead ahead = new ReadAhead(router, question);
    SegmentWalk.Steps steps =
        answer -> {
          if (!(answer instanceof Reply.Nil) || ++answers == segments.length) {
            reply.receive(answer);
            return null;
          }
          ahead.advance(IntStream.range(answers, segments.length).map(segmentAt), answers);
          return question.apply(segmentAt.applyAsInt(answers));
        };
    new SegmentWalk(ahead, steps).start(question.apply(segments[first]));
  }
}
