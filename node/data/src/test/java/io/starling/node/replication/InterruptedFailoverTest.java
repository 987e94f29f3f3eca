package io.starling.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.antientropy.sync.SyncMessage.SyncFrame;
import io.starling.node.replication.protocol.ReplicaMessage.Sync;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Deletes pass a blocked write, and the next primary dies while it sends both to a member. */
class InterruptedFailoverTest {
  @Test
  void theBlockedWriteSurvivesWholeOrNotAtAll() {
    assertEquals(
        List.of("0", "12"),
        IntStream.range(0, 16)
            .mapToObj(InterruptedFailoverTest::keysLeftAfter)
            .distinct()
            .toList());
  }

  private static String keysLeftAfter(int frames) {
    Ensemble ensemble = new Ensemble("abc", "a/abc", MovingCopyTest.small(1));
    ensemble.awaitServing('a');
    ensemble.submit('a', "MSET" + twelve(" old# v"));
    ensemble.actor('b').stopGrowth(true);
    ensemble.actor('c').stopGrowth(true);
    ensemble.submit('a', "MSET" + twelve(" new# v"));
    ensemble.cutOff('b');
    assertEquals("12", ensemble.submit('a', "DEL" + twelve(" old#")).toString());

    ensemble.actor('a').restart();
    ensemble.actor('b').stopGrowth(false);
    ensemble.actor('c').stopGrowth(false);
    ensemble.mend();
    ensemble.cutOff('c');
    ensemble.hold(
        "a>b",
        message ->
            message instanceof Sync sync
                && sync.step() instanceof SyncFrame frame
                && frame.index() >= frames);
    ensemble.passUntil(() ->
        !ensemble.onTheWay("a>b", Sync.class).isEmpty()
            || ensemble.replica('a').isServing()
            || ensemble.replica('b').isServing());

    ensemble.mend();
    ensemble.cutOff('a');
    ensemble.passUntil(
        () -> ensemble.replica('b').isServing() || ensemble.replica('c').isServing());
    char primary = ensemble.replica('b').isServing() ? 'b' : 'c';
    return ensemble.submit(primary, "EXISTS" + twelve(" new#")).toString();
  }

  private static String twelve(String pattern) {
    return IntStream.range(0, 12)
        .mapToObj(i -> pattern.replace("#", Integer.toString(i)))
        .collect(Collectors.joining());
  }
}
