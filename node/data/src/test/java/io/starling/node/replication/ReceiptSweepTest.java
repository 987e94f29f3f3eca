package io.starling.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.node.command.blocking.Pops;
import io.starling.node.command.blocking.Receipts;
import io.starling.node.routing.Levels;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The life of a blocking pop's receipt on three replicas. */
class ReceiptSweepTest {
  private final Ensemble ensemble = new Ensemble("abc", "a/abc");

  ReceiptSweepTest() {
    ensemble.awaitServing('a');
    ensemble.submit('a', "RPUSH l x y");
    assertEquals("[l, x]", submit('a', Pops.attempt(1, "BLPOP l 0")));
  }

  private String submit(char node, List<byte[]> request) {
    RecordedReplies told = ensemble.take(node, request, Levels.DEFAULT);
    ensemble.settle();
    return told.toString();
  }

  private int receiptsAt(char node) {
    return ensemble.replica(node).copy().census().receipts().size();
  }

  @Test
  void theNextPrimaryKnowsTheReply() {
    ensemble.cutOff('a');
    ensemble.passUntil(
        () -> ensemble.replica('b').isServing() || ensemble.replica('c').isServing());
    char primary = ensemble.replica('b').isServing() ? 'b' : 'c';
    assertEquals("[l, x]", submit(primary, Pops.recall(1)));
    assertEquals("[y]", ensemble.submit(primary, "LRANGE l 0 -1").toString());
  }

  @Test
  void aFlushKeepsIt() {
    assertEquals("OK", ensemble.submit('a', "segment.flush").toString());
    assertEquals("[l, x]", submit('a', Pops.recall(1)));
  }

  @Test
  void itIsRemovedNoSoonerThanALifetimeAfterTheLatestPop() {
    long almostMillis = Receipts.LIFETIME.toMillis() - 1_000;
    ensemble.pass(almostMillis);
    submit('a', Pops.attempt(2, "BLPOP l 0"));
    ensemble.pass(almostMillis);
    assertEquals(1, receiptsAt('b'));
    ensemble.passUntil(() -> receiptsAt('a') + receiptsAt('b') + receiptsAt('c') == 0);
  }
}
