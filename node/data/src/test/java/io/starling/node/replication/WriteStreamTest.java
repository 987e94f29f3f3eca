package io.starling.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.cleanup.Removal;
import io.starling.node.replication.protocol.ReplicaMessage.Append;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Write;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** One write is in flight; later commands read through the queue and share its fate. */
class WriteStreamTest {
  /** Large strings are single entries at that level, which makes large writes easy to provoke. */
  private final Ensemble ensemble = Ensemble.atLevelOne();

  private final RecordedReplies inFlight;

  WriteStreamTest() {
    ensemble.awaitServing('a');
    submit("MSET k 1 l 2");
    ensemble.hold("a>b");
    ensemble.hold("a>c");
    inFlight = submit("SET first v");
  }

  private RecordedReplies submit(String command) {
    return ensemble.submit('a', command);
  }

  private List<RecordedReplies> submitAll(String... commands) {
    return Stream.of(commands).map(this::submit).toList();
  }

  private List<Integer> entriesSent() {
    return ensemble.onTheWay("a>b", Append.class).stream()
        .map(append -> append.write() instanceof Write.Put put ? put.entries().size() : 0)
        .toList();
  }

  @Test
  void aDependentWriteIsSentOnlyAfterTheCommit() {
    List<RecordedReplies> replies = submitAll("DEL first l", "GET l", "GET k");
    assertEquals(List.of(1), entriesSent());
    assertEquals("[, , 1]", replies.toString());
    ensemble.release("a>c");
    assertEquals(List.of(1, 2), entriesSent());
    assertEquals("[2, nil, 1]", replies.toString());
  }

  @Test
  void commandsSeeAQueuedFlush() {
    List<RecordedReplies> replies = submitAll("INCR k", "segment.flush", "INCR k", "GET l");
    ensemble.release("a>c");
    assertEquals("[2, OK, 1, nil]", replies.toString());
    assertEquals(List.of(1, 1, 0, 1), entriesSent());
  }

  @Test
  void appendsToALargeValueAreSentOnceAndGroupsSplitBetweenCommands() {
    submitAll("SETRANGE big 2000000 x", "APPEND big y", "APPEND big z", "MSET k 3 l 4");
    ensemble.release("a>c");
    assertEquals(List.of(1, 1, 2), entriesSent());
    assertEquals("xyz", submit("GETRANGE big -3 -1").toString());
  }

  @Test
  void queuedWritesAreCertainlyNotAppliedWhenTheEpochEnds() {
    List<RecordedReplies> replies = submitAll("APPEND first w", "GET first");
    ensemble.actor('a').step();
    Replica replica = ensemble.replica('a');
    replica.learn(Ensemble.configuration(replica.configuration().epoch() + 1, "b/abc"));
    assertEquals("UNKNOWN [TRYAGAIN, TRYAGAIN]", inFlight + " " + replies);
    assertEquals("v", ensemble.valueAt('a', "first"));
  }

  @Test
  void aGroupThatFindsTheDiskFullFailsWithAllThatDependsOnIt() {
    List<RecordedReplies> replies = submitAll("INCR k", "GET k", "segment.flush", "INCR l");
    ensemble.actor('a').log().becomeFull(true);
    ensemble.release("a>c");
    assertEquals("OK [DISKFULL, TRYAGAIN, DISKFULL, DISKFULL]", inFlight + " " + replies);
    assertEquals("[1, 2]", submit("MGET k l").toString());
  }

  @Test
  void onlyUnrelatedDeletesPassAWriteThatMembersHaveNoMemoryFor() {
    RecordedReplies queued = submit("SET m v");
    ensemble.actor('b').limitMemory(1);
    ensemble.actor('c').limitMemory(1);
    ensemble.release("a>b");
    ensemble.release("a>c");
    assertEquals("OOM [OOM, 1]", queued + " " + submitAll("DEL first l", "DEL k"));
    assertFalse(ensemble.replica('a').copy().header(Key.of("k")).isPassing(), "not at level 1");
  }

  @Test
  void fullMembersTakeAGroupThatFreesMoreThanItAdds() {
    List<RecordedReplies> replies = submitAll("DEL k l", "SET m v");
    ensemble.hold("c>a");
    ensemble.release("a>c");
    ensemble.actor('c').limitMemory(1);
    ensemble.release("c>a");
    assertEquals("[2, OK]", replies.toString());
  }

  @Test
  void evictionSparesAKeyThatAQueuedCommandRewrote() {
    submit("SET k fresh");
    WriteStream stream = ensemble.replica('a').leader().orElseThrow().stream();
    Removal removal = new Removal();
    for (Key key : List.of(Key.of("k"), Key.of("l"))) {
      removal.add(key, stream.copy().header(key), () -> stream.copy().get(key).value());
    }
    assertTrue(removal.write(stream, Removal.Cause.EVICTION));
    ensemble.release("a>c");
    assertEquals("[fresh, nil]", submit("MGET k l").toString());
  }

  @Test
  void largeWritesWaitForALaggingReplicaAndSmallOnesDoNot() {
    ensemble.release("a>c");
    List<RecordedReplies> replies =
        submitAll("SETRANGE x 3000000 v", "SETRANGE y 99999 v", "SET z v");
    assertEquals("[3000001, , OK]", replies.toString());
    ensemble.release("a>b");
    assertEquals("[3000001, 100000, OK]", replies.toString());
  }

  @Test
  void theSmallWritesOfOneTurnShareOneAppend() {
    ensemble.release("a>c");
    List<RecordedReplies> replies =
        Stream.of("SET x 1", "INCR k", "INCR x", "GET x")
            .map(command -> ensemble.take('a', command))
            .toList();
    assertEquals("[, , , ]", replies.toString());

    ensemble.settle();

    assertEquals(List.of(1, 2), entriesSent());
    assertEquals("[OK, 2, 2, 2]", replies.toString());
  }
}
