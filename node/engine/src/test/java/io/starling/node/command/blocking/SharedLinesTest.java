package io.starling.node.command.blocking;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.reply.Reply;
import io.starling.storage.id.FeatureLevel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SharedLinesTest extends FakeCluster {
  private static final String WIDE = "brpop 0 1 2 3 4 5 ";

  private static String popOf(int queues, String timeout) {
    return IntStream.range(0, queues)
        .mapToObj(Integer::toString)
        .collect(Collectors.joining(" ", "brpop ", " " + timeout));
  }

  /** Leaves lines without members, whose keys were empty. */
  private void openLines(int node) {
    new Worker(node, WIDE + 0).command.interrupt(Reply.NIL_ARRAY);
  }

  @Test
  void idleWaitersCostOneRequestASecondForEachSegment() {
    for (int i = 0; i < 50; i++) {
      new Worker(0, popOf(270, "0"));
      new Worker(0, "brpop 7 0");
      new Worker(0, "xread block 0 streams 1000 1001 $ $");
    }
    requests = 0;
    pass(10_000);
    assertEquals(30, requests);
  }

  @Test
  void aCallOnEmptyQueuesCostsTwoRequestsHoweverManyTheyAre() {
    for (int queues : List.of(270, 2_700)) {
      new Worker(0, popOf(queues, "0"));
      requests = 0;
      new Worker(0, popOf(queues, "0")).command.interrupt(Reply.NIL_ARRAY);
      assertEquals(2, requests, "an attempt and a cancellation");
    }
  }

  @Test
  void nothingIsLeftSoonAfterTheLastCall() {
    Worker worker = new Worker(0, WIDE + 1);
    pass(1_000);
    assertEquals("nil", worker.answer);
    pass(5_200);
    assertTrue(nodes.getFirst().waits.isIdle());
    assertTrue(segments.stream().allMatch(segment -> segment.waits().isEmpty()));
  }

  @Test
  void anEarlierPushIsFoundBeforeTheTimeoutWithoutItsWakeUp() {
    openLines(0);
    push(4);
    Worker worker = new Worker(0, WIDE + "0.001");
    pass(100);
    assertEquals("4 job", worker.answer);
  }

  @Test
  void anEarlierPushIsFoundBehindAWaiterWhoseNodeIsSilent() {
    openLines(0);
    push(4);
    deliverWakeUps();
    run("del 4");
    new Worker(1, "brpop 4 0");
    pass(2);
    openLines(0);
    push(4, 4);
    Worker worker = new Worker(0, WIDE + "0.001");
    pass(700);
    assertEquals("4 job", worker.answer);
  }

  @Test
  void aKeyThatWasFilledBeforeTheCallIsNotPassed() {
    openLines(0);
    push(5);
    deliverWakeUps();
    new Worker(1, "brpop 2 0");
    pass(2);
    push(2, 2);
    Worker worker = new Worker(0, WIDE + 0);
    pass(30);
    assertEquals("2 job", worker.answer);
  }

  @Test
  void aWokenPopLooksAtItsEarlierLines() {
    Worker worker = new Worker(0, WIDE + 0);
    push(5, 2);
    wakeUps.removeLast();
    deliverWakeUps();
    assertEquals("2 job", worker.answer);
  }

  @Test
  void waitersOfSeveralNodesAreServedInTheOrderInWhichTheyBlocked() {
    openLines(1);
    List<Worker> workers = new ArrayList<>();
    for (int node : new int[] {0, 0, 1, 0, 1, 1, 0}) {
      workers.add(new Worker(node, workers.size() == 3 ? "brpop 4 0" : WIDE + 0));
      pass(2);
    }
    workers.removeFirst().command.interrupt(Reply.NIL_ARRAY);
    run("lpush 4 1 2 3 4 5");
    deliverWakeUps();
    assertEquals(
        Arrays.asList("4 1", "4 2", "4 3", "4 4", "4 5", null),
        workers.stream().map(worker -> worker.answer).toList());
  }

  @Test
  void theFirstInLineOutlastsItsTimeoutWhenItIsWoken() {
    Worker first = new Worker(0, WIDE + 2);
    pass(1_999);
    push(4);
    afterRequest = () -> now += 5 * MILLI;
    deliverWakeUps();
    assertEquals("4 job", first.answer);
  }

  @Test
  void aKeyOfAnotherTypeIsAnErrorOnlyForACallThatHasNotSeenItEmpty() {
    Worker waiting = new Worker(0, WIDE + 0);
    run("set 4 text");
    Worker late = new Worker(0, WIDE + 0);
    pass(1_000);
    assertNull(waiting.answer);
    assertEquals("WRONGTYPE", late.answer);
    assertEquals("WRONGTYPE", new Worker(0, WIDE + 0).answer);
  }

  @Test
  void aKeyThatCannotBeLookedAtEndsTheCallWithAnErrorAndNotWithNil() {
    openLines(0);
    down.add(2);
    Worker worker = new Worker(0, WIDE + "0.1");
    pass(2_500);
    assertEquals("CLUSTERDOWN", worker.answer);
  }

  @Test
  void aLineWithoutMembersPassesItsTurnOnAlthoughItsRenewalFails() {
    openLines(1);
    pass(2);
    Worker worker = new Worker(0, "brpop 1 2 0");
    push(1, 2);
    down.add(1);
    afterRequest = down::clear;

    deliverWakeUps();
    pass(30);

    assertEquals("1 job", worker.answer);
  }

  private void leaveWithRefusedCancellation() {
    Worker gone = new Worker(0, "brpop 1 0");
    down.add(1);
    gone.command.interrupt(Reply.NIL_ARRAY);
    pass(2);
  }

  @Test
  void aRefusedCancellationDoesNotMakeALaterPopPassItsKey() {
    leaveWithRefusedCancellation();
    down.clear();
    Worker worker = new Worker(0, WIDE + 0);

    push(2, 1);
    deliverWakeUps();
    pass(30);

    assertEquals("1 job", worker.answer);
  }

  @Test
  void aCancellationIsRepeatedOnlyUntilItsRegistrationHasLapsed() {
    leaveWithRefusedCancellation();
    pass(4_800);
    assertFalse(nodes.getFirst().waits.isIdle());
    pass(400);
    assertTrue(nodes.getFirst().waits.isIdle());
  }

  @Test
  void aNewPrimaryLearnsOfTheLines() {
    Worker worker = new Worker(0, WIDE + 0);
    segments.get(1).beginEpoch();
    pass(1_000);
    push(4);
    deliverWakeUps();
    assertEquals("4 job", worker.answer);
  }

  @Test
  void aKeepAliveMakesUpForALostWakeUpOfAStreamReader() {
    run("xadd 1 1 f v");
    Worker reader = new Worker(0, "xread block 0 streams 1 $");
    run("xadd 1 2 f w");
    pass(1_000);
    assertEquals("1 2-0 f w", reader.answer);
  }

  @Test
  void belowLevelThreeEachWaiterRenewsItself() {
    level = FeatureLevel.ELASTIC - 1;
    Worker worker = new Worker(0, WIDE + 0);
    pass(6_000);
    push(4);
    deliverWakeUps();
    assertEquals("4 job", worker.answer);
  }

  @Test
  void aKeyIsNotPassedWhileTheRenewalAfterItsWakeUpIsUnderWay() {
    new Worker(1, "brpop 7 0");
    Worker ahead = new Worker(1, "brpop 7 2 0");
    pass(2);
    Worker worker = new Worker(0, WIDE + 0);
    push(7, 2);
    wakeUps.clear();
    ahead.wake(1);
    pass(30);
    push(4);
    deliverWakeUps();

    ahead.command.interrupt(Reply.NIL_ARRAY);
    down.add(2);
    deliverWakeUps();
    pass(50);
    down.clear();
    pass(200);
    assertEquals("2 job", worker.answer);
  }
}
