package io.starling.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.storage.eviction.EvictionPolicy;
import io.starling.storage.id.FeatureLevel;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Paged values and databases on three replicas: freeing, eviction and follower reads. */
class ReclaimerTest {
  /** Each of these elements takes a page. */
  private static final String ELEMENT = " " + "e".repeat(600);

  private Ensemble ensemble = new Ensemble("abc", "a/abc");

  ReclaimerTest() {
    ensemble.awaitServing('a');
  }

  private String submit(String command) {
    return ensemble.submit('a', command).toString();
  }

  private void fill(String key, int elements) {
    for (int length = 0; length < elements; ) {
      int count = Math.min(1_000, elements - length);
      length += count;
      assertEquals("" + length, submit("RPUSH " + key + ELEMENT.repeat(count)));
    }
  }

  private SegmentCopy copy(char node) {
    return ensemble.replica(node).copy();
  }

  private void awaitNoPages(char... nodes) {
    for (char node : nodes) {
      ensemble.passUntil(() -> copy(node).census().pageCount() == 0);
      assertEquals(0, copy(node).census().garbageBytes());
    }
  }

  @Test
  void theNextPrimaryFinishesFreeing() {
    fill("big", 12_000);
    submit("DEL big");
    ensemble.passUntil(() -> copy('b').census().pageCount() < 12_000);
    ensemble.cutOff('a');
    assertTrue(copy('b').census().pageCount() > 0);
    awaitNoPages('b', 'c');
  }

  @Test
  void expiryFreesPages() {
    fill("big", 100);
    submit("PEXPIRE big 50");
    awaitNoPages('a', 'b', 'c');
  }

  @Test
  void aFlushedDatabaseIsSweptAndOthersAreKept() {
    fill("big", 100);
    submit("MSET kept 1 flushed 2");
    submit("MOVE kept 1");
    submit("segment.flush");
    submit("SET flushed again");
    awaitNoPages('a', 'b', 'c');
    assertEquals("[1, 0, 0, 1, 0, 0]", submit("segment.stats"));
    assertEquals("again", ensemble.valueAt('b', "flushed"));
  }

  @Test
  void pagesAreFreedPastAWriteThatFullBackupsRefuse() {
    ensemble = Ensemble.atLevel(FeatureLevel.DATA_TYPES, "abc");
    ensemble.awaitServing('a');
    fill("big", 100);
    fill("other", 100);
    ensemble.actor('b').limitMemory(10_000);
    ensemble.actor('c').limitMemory(10_000);
    assertEquals("OK", submit("SET other " + "v".repeat(5_000)));
    RecordedReplies blocked = ensemble.submit('a', "SET k v");
    assertEquals("", blocked.toString());
    assertEquals("1", submit("DEL big"));
    awaitNoPages('a', 'b', 'c');
    ensemble.passUntil(() -> blocked.toString().equals("OK"));
  }

  @Test
  void nothingIsEvictedWhileGarbageCoversTheExcess() {
    fill("big", 12_000);
    submit("MSET k 1 l 2 m 3");
    submit("DEL big");
    evictAbove(100_000);
    awaitNoPages('a', 'b', 'c');
    assertEquals("3", submit("segment.count"));
  }

  @Test
  void evictionTakesWholeKeysAndNoMoreThanNeeded() {
    IntStream.range(0, 6).forEach(i -> fill("list" + i, 2_000));
    long pages = copy('a').census().pageCount();
    evictAbove(copy('a').usedBytes() * 3 / 4);

    assertEquals("4", submit("segment.count"));
    assertEquals(pages * 4 / 6, copy('c').census().pageCount());
  }

  @Test
  void askingForTheIdleTimeIsNoUse() {
    evictAbove(1 << 20);

    submit("SET k v");
    ensemble.pass(2_200);
    assertEquals("2 2", submit("OBJECT IDLETIME k") + " " + submit("OBJECT IDLETIME k"));
    submit("TOUCH k");
    assertEquals("0", submit("OBJECT IDLETIME k"));
  }

  @Test
  void aReadWaitsForAnUncommittedSwap() {
    submit("SET k v");
    ensemble.hold("a>b");
    ensemble.hold("a>c");
    submit("segment.swapdb 0 1");
    RecordedReplies read = ensemble.submit('a', "GET k");
    assertEquals("", read.toString());
    ensemble.release("a>b");
    assertEquals("nil", read.toString());
  }

  @Test
  void aFollowerReadsPagesButNotAfterASwapThatItMissed() {
    fill("big", 100);
    assertEquals(ELEMENT.strip(), ensemble.read('b', "LINDEX big 50").toString());
    ensemble.hold("a>b", message -> message instanceof ReplicaMessage.Append);
    assertEquals("OK", submit("segment.swapdb 0 1"));
    assertEquals("not confirmed", ensemble.read('b', "LLEN big").toString());
  }

  /** Also runs the ticks of the loops for a while, which the ensemble leaves out. */
  private void evictAbove(long bytes) {
    for (char node : List.of('a', 'b', 'c')) {
      ensemble.actor(node).limitMemory(bytes, EvictionPolicy.ALLKEYS_LRU);
    }
    for (int tick = 0; tick < 50; tick++) {
      for (char node : List.of('a', 'b', 'c')) {
        ensemble.actor(node).tickLoop();
      }
      ensemble.pass(10);
    }
  }
}
