package io.starling.node.forwarding;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.reply.Reply;
import io.starling.node.replication.protocol.Now;
import io.starling.node.routing.ForwardMessage.Forward;
import io.starling.node.routing.Levels;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.storage.id.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class AdmissionQueueTest implements AdmissionQueue.Loop {
  private static final Now NOW = new Now(0, 0);
  private static final int LARGE_VALUE = 2 << 20;

  private final AdmissionQueue queue = new AdmissionQueue(this);
  private final List<SegmentRequest> served = new ArrayList<>();
  private final ArrayDeque<ReplyReceiver> unanswered = new ArrayDeque<>();
  private boolean backlogged;
  private boolean turnDue;
  private boolean clientReads = true;

  @Override
  public RequestCost costOf(SegmentRequest request) {
    return RequestCost.of(
        request,
        new String(request.arguments().get(1), US_ASCII).equals("large") ? LARGE_VALUE : 0);
  }

  @Override
  public boolean isBacklogged(SegmentRequest request, RequestCost cost) {
    return backlogged && request.mayWrite();
  }

  @Override
  public void largeRequestAnswered() {}

  @Override
  public boolean isCrowded() {
    return false;
  }

  @Override
  public void serve(SegmentRequest request, ReplyReceiver receiver, Now now) {
    served.add(request);
    if (new String(request.arguments().getFirst(), US_ASCII).equals("BITCOUNT")) {
      queue.charge(AdmissionQueue.TURN_WORK_UNITS, 0);
    }
    unanswered.add(receiver);
  }

  @Override
  public void serveForwarded(NodeId from, Forward forward, Now now) {
    served.add(forward.request());
  }

  @Override
  public void scheduleTurn(boolean idle) {
    turnDue = true;
  }

  private static SegmentRequest request(long connection, String command) {
    return new SegmentRequest(
        0,
        Stream.of(command.split(" ", -1)).map(word -> word.getBytes(US_ASCII)).toList(),
        Levels.DEFAULT,
        connection);
  }

  private void offer(SegmentRequest request) {
    queue.offer(
        request,
        new ReplyReceiver() {
          @Override
          public void receive(Reply reply) {}

          @Override
          public long connection() {
            return 1;
          }

          @Override
          public boolean reserve(long replyBytes) {
            return clientReads;
          }
        },
        NOW);
  }

  private record AtPosition(long position, boolean hasRoom) implements ReplyReceiver {
    @Override
    public void receive(Reply reply) {}

    @Override
    public boolean reserve(long replyBytes) {
      return hasRoom;
    }
  }

  @Test
  void aRequestThatItsConnectionHeldBackPassesLaterOnesThatWaitForItsReply() {
    SegmentRequest held = request(1, "SET small 1");
    queue.offer(request(1, "GET large"), new AtPosition(2, /* hasRoom= */ false), NOW);
    queue.offer(held, new AtPosition(1, /* hasRoom= */ true), NOW);

    turns(1);
    assertEquals(List.of(held), served);
  }

  private void turns(int count) {
    for (int i = 0; i < count && turnDue; i++) {
      turnDue = false;
      queue.nextTurn(NOW);
    }
  }

  private List<Long> connectionsServed() {
    return served.stream().map(SegmentRequest::connection).toList();
  }

  @Test
  void largeRequestsTakeTurnsAndSmallOnesOfOthersPass() {
    for (long connection : List.of(1L, 1L, 1L, 2L, 2L)) {
      offer(request(connection, "SET large x"));
    }
    offer(request(3, "SET small x"));
    assertEquals(List.of(1L, 3L), connectionsServed());
    turns(3);
    assertEquals(List.of(1L, 3L, 1L, 2L, 1L), connectionsServed());
  }

  @Test
  void unansweredWorkIsBounded() {
    IntStream.range(0, 100).forEach(i -> offer(request(1, "SET large x")));
    turns(100);
    assertEquals(AdmissionQueue.IN_FLIGHT_BYTES / LARGE_VALUE, served.size());
    unanswered.remove().receive(Reply.OK);
    turns(100);
    assertEquals(AdmissionQueue.IN_FLIGHT_BYTES / LARGE_VALUE + 1, served.size());
  }

  @Test
  void severalEditsOfOneValueFitIntoATurn() {
    IntStream.range(0, 100).forEach(i -> offer(request(1, "APPEND large x")));
    assertEquals(1, served.size());
    turns(1);
    assertEquals(9, served.size());
  }

  @Test
  void aWriteDoesNotPassADelayedReadOfLevelOne() {
    clientReads = false;
    offer(request(SegmentRequest.UNORDERED, "GET large"));
    offer(request(1, "DEL large"));
    turns(3);
    assertEquals(List.of(), served);
  }

  @Test
  void aLargeReadWaitsUntilItsClientHasRoom() {
    clientReads = false;
    offer(request(1, "GET large"));
    offer(request(2, "STRLEN large"));
    turns(3);
    assertEquals(List.of(2L), connectionsServed());
    clientReads = true;
    turns(1);
    assertEquals(List.of(2L, 1L), connectionsServed());
  }

  @Property(tries = 100)
  void everyRequestIsServedOnceAndInTheOrderOfItsConnection(@ForAll long seed) {
    served.clear();
    Random random = new Random(seed);
    List<String> commands =
        List.of(
            "GET large", "APPEND large x", "GET small", "SET small x", "SETRANGE small 99999 x");
    List<SegmentRequest> offered = new ArrayList<>();
    for (int i = 0; i < 200; i++) {
      backlogged = random.nextInt(4) == 0;
      clientReads = random.nextBoolean();
      SegmentRequest next =
          request(random.nextInt(1, 5), commands.get(random.nextInt(commands.size())));
      offered.add(next);
      if (next.connection() == 1) {
        queue.offer(FakeDispatcherContext.PRIMARY, new Forward(i, next), NOW);
      } else {
        offer(next);
      }
      turns(random.nextInt(2));
    }
    backlogged = false;
    clientReads = true;
    for (int i = 0; i < offered.size(); i++) {
      while (!unanswered.isEmpty()) {
        unanswered.remove().receive(Reply.OK);
      }
      turns(1);
    }
    assertEquals(byConnection(offered), byConnection(served));
  }

  private static Map<Long, List<SegmentRequest>> byConnection(List<SegmentRequest> requests) {
    return requests.stream().collect(Collectors.groupingBy(SegmentRequest::connection));
  }

  @Test
  void aLongRequestIsFollowedByIdleTurns() {
    queue.charge(20 * AdmissionQueue.TURN_WORK_UNITS, 0);
    assertTrue(queue.isOverrun());
    offer(request(1, "get small"));
    turns(19);
    assertEquals(List.of(), connectionsServed());
    turns(1);
    assertEquals(List.of(1L), connectionsServed());
    assertFalse(queue.isOverrun());
  }

  @Test
  void aCheapRequestWaitsForOneTurnOfManyClientsWithLongOnes() {
    for (long connection = 1; connection <= 20; connection++) {
      offer(request(connection, "BITCOUNT bits"));
      offer(request(connection, "BITCOUNT bits"));
      offer(request(connection, "BITCOUNT bits"));
    }
    turns(20);
    offer(request(99, "SET small 1"));
    turns(1);

    assertEquals(List.of(99L, 1L), connectionsServed().subList(21, 23));
  }

  @Test
  void littleWorkThatTakesLongEndsTheTurnToo() {
    queue.charge(1_000, 0);
    queue.charge(1_000, AdmissionQueue.TURN_NANOS / 2);
    assertTrue(queue.admitsAtOnce(null, 1));
    queue.charge(1_000, 40 * AdmissionQueue.TURN_NANOS);
    assertFalse(queue.admitsAtOnce(null, 1));
    assertFalse(queue.isOverrun());
    turns(1);
    queue.charge(1_000, 41 * AdmissionQueue.TURN_NANOS);
    assertTrue(queue.admitsAtOnce(null, 1));
  }

  @Test
  void aRangeOfALargeValueCostsItsOwnLength() {
    assertFalse(RequestCost.of(request(1, "getrange large 5 9"), 8_000_000).isLarge());
    assertEquals(
        50_000, RequestCost.of(request(1, "getrange large -50000 -1"), 8_000_000).replyBytes());
  }
}
