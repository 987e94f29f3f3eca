package io.starling.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.node.metrics.LoopCounter;
import io.starling.node.routing.Levels;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KeyspaceCountersTest {
  private final Ensemble ensemble = new Ensemble("abc", "a/abc");

  KeyspaceCountersTest() {
    ensemble.awaitServing('a');
  }

  private List<Long> byNode(Function<KeyspaceCounters, LoopCounter> counter) {
    return Stream.of('a', 'b', 'c')
        .map(name -> counter.apply(ensemble.actor(name).context().keyspace()).count())
        .toList();
  }

  @Test
  void onlyThePrimaryCountsAnExpiryHoweverItIsFound() {
    for (String key : List.of("read", "queued", "swept")) {
      ensemble.submit('a', "SET " + key + " v PX 10");
    }
    ensemble.stall(20);
    ensemble.hold("a>b");
    ensemble.hold("a>c");
    ensemble.submit('a', "MGET read read");
    ensemble.submit('a', "GET queued");
    ensemble.submit('a', "GET queued");
    assertEquals(List.of(1L, 0L, 0L), byNode(KeyspaceCounters::expired));
    ensemble.release("a>b");
    ensemble.release("a>c");
    ensemble.passUntil(() -> ensemble.replica('c').copy().keyCount() == 0);
    assertEquals(List.of(3L, 0L, 0L), byNode(KeyspaceCounters::expired));
    assertEquals(List.of(0L, 0L, 0L), byNode(KeyspaceCounters::evicted));
  }

  @Test
  void theCopyThatAnswersCountsALengthOrRangeLookup() {
    ensemble.submit('a', "SET k v");
    ensemble.submit('a', "STRLEN missing");
    ensemble.read('b', "GETRANGE k 5 9");
    ensemble.submit('c', "STRLEN k", new Levels(Levels.WriteLevel.QUORUM, Levels.ReadLevel.ONE));
    assertEquals(List.of(0L, 1L, 1L), byNode(KeyspaceCounters::hits));
    assertEquals(List.of(1L, 0L, 0L), byNode(KeyspaceCounters::misses));
  }

  @Test
  void theMeanTimeToLiveFollowsChangesAndIsNotLoad() {
    for (String command :
        List.of(
            "SET a v PX 1000",
            "SET b v PX 3000",
            "SET c v PXAT " + Long.MAX_VALUE / 2,
            "PERSIST c")) {
      ensemble.submit('a', command);
    }
    Object demand = ensemble.replica('a').demand().count();
    assertEquals("[3, 2, 2000]", ensemble.submit('a', "segment.stats").toString());
    assertEquals(demand, ensemble.replica('a').demand().count());
  }
}
