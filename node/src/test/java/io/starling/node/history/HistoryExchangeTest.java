package io.starling.node.history;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.history.LoadHistory;
import io.starling.forecast.history.Resolution;
import io.starling.forecast.history.SegmentQuantity;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.cli.forecast.LoggedLoad;
import io.starling.node.history.HistoryMessage.HistoryReply;
import io.starling.node.history.HistoryMessage.HistoryWanted;
import io.starling.node.load.DemandCount;
import io.starling.node.load.KeyShares;
import io.starling.node.load.ObservedSegment;
import io.starling.node.load.SegmentMeasure;
import io.starling.storage.id.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HistoryExchangeTest {
  private static final long MINUTE = 60_000;
  private static final long DAY = 1440 * MINUTE;
  private static final long NOON = 500_000 * 60 * MINUTE;
  private static final NodeId A = new NodeId(0, 1);
  private static final NodeId B = new NodeId(0, 2);
  private static final NodeId C = new NodeId(0, 3);
  private static final NodeId D = new NodeId(0, 4);

  private final TreeMap<NodeId, LoadHistoryStore> books = new TreeMap<>();
  private final TreeMap<NodeId, HistoryExchange> exchanges = new TreeMap<>();
  private final TreeSet<NodeId> dead = new TreeSet<>();
  private final ArrayDeque<Runnable> onTheWay = new ArrayDeque<>();
  private final List<HistoryMessage> sent = new ArrayList<>();
  private List<Configuration> known = List.of(new Configuration(0, 1, A, List.of(A, B, C)));
  private long now = NOON;

  HistoryExchangeTest() {
    for (NodeId node : List.of(A, B, C, D)) {
      LoadHistoryStore book = new LoadHistoryStore();
      books.put(node, book);
      exchanges.put(
          node, new HistoryExchange(node, book, (to, message) -> send(node, to, message)));
    }
  }

  private void send(NodeId from, NodeId to, HistoryMessage message) {
    sent.add(message);
    if (!dead.contains(to)) {
      onTheWay.add(() -> exchanges.get(to).receive(from, message, now));
    }
  }

  /** All tick once a minute; the primary is asked something all the time. */
  private void minutes(int count) {
    for (int minute = 0; minute < count; minute++) {
      now += MINUTE;
      for (Configuration each : known) {
        observe(each);
      }
      exchanges.forEach((node, exchange) -> {
        if (!dead.contains(node)) {
          exchange.tick(known, now);
        }
      });
      while (!onTheWay.isEmpty()) {
        onTheWay.removeFirst().run();
      }
    }
  }

  private void observe(Configuration segment) {
    SegmentMeasure before = measure(segment.segment(), 0);
    SegmentMeasure after = measure(segment.segment(), 600);
    books.get(segment.primary()).observed(new ObservedSegment(before, after, 0.1, 60, now));
  }

  private static SegmentMeasure measure(int segment, long reads) {
    return new SegmentMeasure(
        segment, true, 1, 1, 0, 0, KeyShares.NONE, new DemandCount(reads, 0, 0, 0, 0, 0, 0));
  }

  private byte[] history(NodeId node) {
    return books.get(node).since(0, 0);
  }

  private void configure(long epoch, NodeId primary, NodeId... members) {
    known = List.of(new Configuration(0, epoch, primary, List.of(members)));
  }

  @Test
  void membersKnowWhatThePrimaryHasObserved() {
    minutes(1);
    assertArrayEquals(history(A), history(B));
    assertArrayEquals(history(A), history(C));
    assertNull(books.get(D).ofSegment(0));
  }

  @Test
  void asksOnlyNowAndThenAndOnlyForWhatIsNew() {
    minutes(100);
    sent.clear();
    minutes(20);
    assertEquals(4, sent.stream().filter(HistoryWanted.class::isInstance).count());
    for (HistoryMessage message : sent) {
      if (message instanceof HistoryReply told) {
        assertTrue(told.history().length < history(A).length / 2, "" + told.history().length);
      }
    }
  }

  @Test
  void whoAsksTooEarlyAsksAgainSoon() {
    dead.add(A);
    exchanges.get(B).tick(known, now);
    minutes(1);
    assertNull(books.get(B).ofSegment(0), "nobody has answered");
    dead.remove(A);
    minutes(1);
    assertArrayEquals(history(A), history(B));
  }

  @Test
  void theHistoryGoesAlongWithAMove() {
    minutes(7);
    configure(2, D, B, C, D);
    minutes(1);
    assertEquals(8, minutesKnown(D));
  }

  @Test
  void theHistoryOfAnOnlyCopyFollowsMovesThatNoTickHasSeen() {
    configure(1, A, A);
    minutes(30);

    tellOfThreeDaysAgo(B);
    configure(3, C, C);
    minutes(1);

    assertTrue(knowsOfThreeDaysAgo(C));
    assertEquals(31, minutesKnown(C));
    minutes(10);
    sent.clear();
    minutes(20);
    assertEquals(List.of(), sent);

    configure(4, C, A, C);
    minutes(1);
    assertArrayEquals(history(C), history(A));
  }

  private long minutesKnown(NodeId node) {
    LoadHistory<SegmentQuantity> history = books.get(node).ofSegment(0);
    assertNotNull(history);
    long last = history.lastCell(Resolution.MINUTE);
    return IntStream.range(0, 60)
        .filter(ago -> history.observedSeconds(Resolution.MINUTE, last - ago) > 0)
        .count();
  }

  /** As an operator does who has a log of earlier days. */
  private void tellOfThreeDaysAgo(NodeId node) {
    LoggedLoad log = new LoggedLoad(now);
    for (int minute = 0; minute < 180; minute++) {
      assertTrue(log.add(0, now - 3 * DAY + minute * MINUTE, 600));
    }
    books.get(node).merge(new HistoryPart(0, log.history(0)), now);
  }

  private boolean knowsOfThreeDaysAgo(NodeId node) {
    return books.get(node).hoursBefore(0, now - 2 * DAY) > 0;
  }

  @Test
  void whatThePrimaryWasToldOfThePastItsSuccessorKnowsAtOnce() {
    minutes(30);
    tellOfThreeDaysAgo(A);
    configure(2, B, A, B, C);
    minutes(1);
    assertTrue(knowsOfThreeDaysAgo(B));
    assertEquals(new TreeSet<>(List.of(0)), books.get(B).takePastLearned());
  }

  @Test
  void whatThePrimaryWasToldOfThePastAllMembersKnowAfterTenMinutes() {
    minutes(30);
    tellOfThreeDaysAgo(A);
    minutes(11);
    assertTrue(knowsOfThreeDaysAgo(B));
    assertTrue(knowsOfThreeDaysAgo(C));
    sent.clear();
    minutes(20);
    for (HistoryMessage message : sent) {
      if (message instanceof HistoryReply told) {
        assertTrue(told.history().length < history(A).length / 2, "it is told once");
      }
    }
  }

  @Test
  void ofAPrimaryThatDiesTenMinutesAreMissingAtMost() {
    minutes(25);
    dead.add(A);
    configure(2, B, A, B, C);
    minutes(5);
    assertTrue(minutesKnown(B) >= 20, minutesKnown(B) + " of 30 minutes");
  }

  @Test
  void whoIsNoMemberAnyMoreForgetsAfterAnHour() {
    minutes(1);
    configure(2, B, B, C, D);
    minutes(59);
    assertNotNull(books.get(A).ofSegment(0));
    minutes(3);
    assertNull(books.get(A).ofSegment(0));
    assertNotNull(books.get(D).ofSegment(0));
  }

  @Test
  void asksAboutAFewSegmentsAtATime() {
    known =
        IntStream.range(0, 100)
            .mapToObj(segment -> new Configuration(segment, 1, A, List.of(A, B, C)))
            .toList();
    exchanges.get(B).tick(known, now);
    assertEquals(16, sent.size());
    minutes(7);
    assertNotNull(books.get(B).ofSegment(99));
  }
}
