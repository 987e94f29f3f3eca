package io.starling.node.routing;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.ClientContext;
import io.starling.node.command.Misrouted;
import io.starling.node.command.Words;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.CommandTable;
import io.starling.storage.id.KnownLayout;
import io.starling.storage.id.SegmentLayout;
import io.starling.storage.id.proto.LayoutProto.Layout;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** One connection's pipeline against segments that exchange slots at random moments. */
class ReroutingTest {
  private static final int SEGMENTS = 4;
  private static final int KEYS = 6;

  private final KnownLayout known = new KnownLayout(new SegmentLayout(SEGMENTS));

  /** The requests of each segment, then the replies of each, then the loop's tasks. */
  private final List<Deque<Runnable>> queues =
      Stream.<Deque<Runnable>>generate(ArrayDeque::new).limit(2 * SEGMENTS + 1).toList();

  private final ConnectionOrder order =
      new ConnectionOrder(this::send, known, queues.getLast()::add);
  private final Map<String, Long> stored = new TreeMap<>();
  private final Map<String, Long> expected = new TreeMap<>();
  private SegmentLayout actual = known.get();
  private int unanswered;
  private int refused;

  @Test
  void everyReplyIsThatOfASingleServer() {
    int refusals = 0;
    for (int seed = 0; seed < 300; seed++) {
      ReroutingTest run = new ReroutingTest();
      Random random = new Random(seed);
      assertDoesNotThrow(() -> run.play(random), "seed " + seed);
      refusals += run.refused;
    }
    assertTrue(refusals > 1_000, refusals + " refusals");
  }

  private void play(Random random) {
    for (int step = 0; step < 600 || queues.stream().anyMatch(queue -> !queue.isEmpty()); step++) {
      int dice = step < 600 ? random.nextInt(60) : 60;
      Deque<Runnable> queue = queues.get(random.nextInt(queues.size()));
      if (dice == 0) {
        transfer(random.nextInt(SEGMENTS), random.nextInt(SEGMENTS));
      } else if (dice < 8) {
        submit(random);
      } else if (!queue.isEmpty()) {
        queue.remove().run();
      }
    }
    assertEquals(0, unanswered);
    assertTrue(order.isIdle());
  }

  private void transfer(int range, int target) {
    Layout.Builder next =
        Layout.newBuilder().setFoundingSegments(SEGMENTS).setVersion(actual.version() + 1);
    for (int i = 0; i < SEGMENTS; i++) {
      next.addRangeEnds(actual.ranges().get(i).end())
          .addRangeSegments(i == range ? target : actual.ranges().get(i).segment());
      next.addGenerations(
          i == target || i == actual.ranges().get(range).segment()
              ? next.getVersion()
              : actual.generation(i));
    }
    actual = new SegmentLayout(next.build());
  }

  private void submit(Random random) {
    String name = random.nextBoolean() ? "incr" : "strlen";
    List<List<byte[]>> calls =
        random
            .ints(1 + random.nextInt(4), 0, KEYS)
            .mapToObj(key -> Words.of(name, "k" + key))
            .toList();
    List<Reply> replies = calls.stream().map(call -> evaluate(expected, call)).toList();
    RequestRun run =
        RequestRun.pack(
            CommandTable.forSegment(calls.getFirst()),
            new RequestRun.Origin(
                Levels.DEFAULT, 1, ClientContext.DEFAULT.routedBy(order.layout().version())),
            calls,
            index -> order.layout().segmentOfKey(calls.get(index).get(1)));
    RunReceiver receiver =
        answered -> {
          int index = Long.numberOfTrailingZeros(answered);
          assertEquals(replies.get(index), run.reply(index));
          unanswered--;
        };
    unanswered += calls.size();
    if (IntStream.range(0, run.size())
        .allMatch(index -> order.admitsAtOnce(run.command(), run.segment(index)))) {
      order.submitAdmitted(run, receiver);
    } else {
      order.submit(run, receiver);
    }
  }

  private static Reply evaluate(Map<String, Long> counters, List<byte[]> call) {
    return Reply.number(
        counters.merge(
            Words.text(call.get(1)),
            Words.text(call.getFirst()).equals("incr") ? 1L : 0L,
            Long::sum));
  }

  private void send(SegmentRequest request, SegmentRouter.ReplyReceiver receiver) {
    queues
        .get(request.segment())
        .add(() -> {
          Reply reply = serve(request);
          queues.get(SEGMENTS + request.segment()).add(() -> receiver.receive(reply));
        });
  }

  private Reply serve(SegmentRequest request) {
    if (request.isMonitoring()) {
      return new Reply.Bulk(actual.state().toByteArray());
    }
    if (actual.generation(request.segment()) > request.context().layoutVersion()) {
      refused++;
      return Misrouted.STALE;
    }
    assertTrue(request.isAtOwner(actual));
    return evaluate(stored, request.arguments());
  }
}
