package io.starling.node.chains;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.starling.node.wire.CoAccessCodec;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CoAccessExchangeTest {
  private static final long SECOND = 1_000_000_000L;

  private final Map<NodeId, List<SegmentPair>> sent = new TreeMap<>();

  /** Node 0, in a cluster where segment n is on node n. */
  private final CoAccessExchange exchange =
      new CoAccessExchange(node(0), segment -> List.of(node(segment)), sent::put);

  private static NodeId node(int number) {
    return new NodeId(1, number);
  }

  private static ChainSummary seen(int first, int second, double rate) {
    return new ChainSummary(List.of(), List.of(new Transition<>(first, second, rate, rate, 0)));
  }

  @Test
  void sendsTheSumOfItsLoopsToTheMembersEveryFiveSeconds() {
    List<ChainSummary> loops = List.of(seen(0, 2, 10), seen(0, 2, 20));
    exchange.tick(loops, 0);
    assertEquals(Map.of(node(2), List.of(new SegmentPair(0, 2, 30))), sent);
    assertEquals(List.of(2), exchange.related().of(0, 30));
    sent.clear();
    exchange.tick(loops, 5 * SECOND - 1);
    assertEquals(0, sent.size());
    exchange.tick(loops, 5 * SECOND);
    assertEquals(1, sent.size());
  }

  @Test
  void addsUpSendersButNotDuplicatesAndExpiresEach() {
    exchange.receive(node(1), List.of(new SegmentPair(0, 2, 60)), 0);
    exchange.receive(node(1), List.of(new SegmentPair(0, 2, 60)), 0);
    assertEquals(List.of(), exchange.related().of(0, 1_000));
    exchange.receive(node(2), List.of(new SegmentPair(2, 0, 60)), SECOND);
    exchange.tick(List.of(), 30 * SECOND - 1);
    assertEquals(List.of(2), exchange.related().of(0, 1_000));
    exchange.tick(List.of(), 30 * SECOND);
    assertEquals(List.of(), exchange.related().of(0, 1_000));
  }

  @Test
  void boundsPairsSendersAndPartners() {
    exchange.tick(IntStream.range(2, 1_000).mapToObj(i -> seen(1, i, i)).toList(), 0);
    assertEquals(CoAccessExchange.PAIRS_MAX, sent.get(node(1)).size());
    assertEquals(999, sent.get(node(1)).getFirst().second());
    for (int i = 1; i < 2 * CoAccessExchange.SENDERS_MAX; i++) {
      exchange.receive(node(i), List.of(new SegmentPair(0, i, i)), 0);
    }
    assertEquals(List.of(249, 250, 251, 252, 253, 254, 255, 256), exchange.related().of(0, 0));
  }

  @Test
  void rejectsMalformedReports() {
    assertThrows(IllegalArgumentException.class, () -> CoAccessCodec.decode(new byte[] {10, 9}));
    assertThrows(IllegalArgumentException.class, () -> CoAccessCodec.decode(new byte[] {10, 0}));
    assertThrows(IllegalArgumentException.class, () -> new SegmentPair(0, 1, Float.NaN));
  }
}
