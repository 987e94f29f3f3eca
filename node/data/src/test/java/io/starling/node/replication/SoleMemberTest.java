package io.starling.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A sole member journals the rewrites of a hot key once per turn of the loop. */
class SoleMemberTest {
  private final Ensemble ensemble = new Ensemble("a", "a/a");

  SoleMemberTest() {
    ensemble.awaitServing('a');
  }

  private List<RecordedReplies> take(String... commands) {
    return Stream.of(commands).map(command -> ensemble.take('a', command)).toList();
  }

  private long records() {
    return ensemble.replica('a').copy().lastPosition();
  }

  @Test
  void afterARestartItServesAtOnceThoughItsFirstTickIsLate() {
    take("SET k v");
    ensemble.settle();
    ensemble.actor('a').restart();
    ensemble.actor('a').context().deferTakeovers();
    ensemble.pass(50);
    assertTrue(ensemble.replica('a').isServing());
    assertEquals("v", ensemble.valueAt('a', "k"));
  }

  @Test
  void rewritesShareOneRecordAndAreNotShownBeforeIt() {
    long before = records();
    take("INCR k");
    List<RecordedReplies> replies = take("INCR k", "INCR k", "GET k", "INCR k");
    assertEquals("[, , , ]", replies.toString());
    ensemble.settle();
    assertEquals("[2, 3, 3, 4]", replies.toString());
    assertEquals(before + 2, records());
  }

  @Test
  void differentKeysAreWrittenAtOnce() {
    long before = records();
    take("INCR k", "INCR l", "INCR m");
    assertEquals(before + 3, records());
  }

  @Test
  void rewritesThatFindTheDiskFullAreNotApplied() {
    List<RecordedReplies> replies = take("INCR k", "INCR k", "GET k");
    ensemble.actor('a').log().becomeFull(true);
    ensemble.settle();
    assertEquals("[1, DISKFULL, TRYAGAIN]", replies.toString());
    assertEquals("1", ensemble.valueAt('a', "k"));
  }

  @Test
  void withDurabilitySyncTheReplyWaitsForTheDisk() {
    ensemble.actor('a').syncFirst();
    ensemble.actor('a').holdDisk();
    List<RecordedReplies> replies = take("INCR k", "GET k");
    ensemble.settle();
    assertEquals("[, ]", replies.toString());
    ensemble.actor('a').releaseDisk();
    assertEquals("[1, 1]", replies.toString());
  }
}
