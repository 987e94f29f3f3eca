package io.starling.node.client.keys;

import io.starling.node.command.reply.Reply;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Asks the next segments of a {@link SegmentWalk} before the walk reaches them, and keeps their
 * answers until it does: up to 32 pages of about 1 MiB of keys at most.
 *
 * <p>All questions must be routed by one layout. A segment that has given keys away since refuses
 * them, so the order in which segments answer hides no key.
 */
final class ReadAhead implements SegmentRouter {
  private final SegmentRouter router;
  private final IntFunction<SegmentRequest> firstQuestion;
  private final Map<Integer, Early> bySegment = new TreeMap<>();
  private int width;

  /**
   * @param firstQuestion what the walk will ask a segment first
   */
  ReadAhead(SegmentRouter router, IntFunction<SegmentRequest> firstQuestion) {
    this.router = router;
    this.firstQuestion = firstQuestion;
  }

  /**
   * Call it when the walk leaves a segment. Each call reaches one segment further, so the window
   * doubles with each round trip, and a walk that ends early has wasted half of its questions at
   * most.
   *
   * @param next the segments that follow, in the order of the walk
   * @param neededMax how many of them are worth asking now
   */
  void advance(IntStream next, long neededMax) {
    width = Math.min(width + 1, SegmentSweep.WINDOW);
    next.limit(Math.min(width, neededMax)).forEachOrdered(this::ask);
  }

  private void ask(int segment) {
    if (!bySegment.containsKey(segment)) {
      Early early = new Early(firstQuestion.apply(segment));
      bySegment.put(segment, early);
      router.submit(early.question, early);
    }
  }

  @Override
  public void submit(SegmentRequest question, ReplyReceiver reply) {
    Early early = bySegment.remove(question.segment());
    if (early != null && early.answers(question)) {
      early.passTo(reply);
    } else {
      router.submit(question, reply);
    }
  }

  private static final class Early implements ReplyReceiver {
    private final SegmentRequest question;
    private @Nullable Reply answer;
    private @Nullable ReplyReceiver walk;

    Early(SegmentRequest question) {
      this.question = question;
    }

    boolean answers(SegmentRequest other) {
      return Arrays.deepEquals(question.arguments().toArray(), other.arguments().toArray());
    }

    void passTo(ReplyReceiver receiver) {
      walk = receiver;
      if (answer != null) {
        receiver.receive(answer);
      }
    }

    @Override
    public void receive(Reply reply) {
      answer = reply;
      if (walk != null) {
        walk.receive(reply);
      }
    }
  }
}
