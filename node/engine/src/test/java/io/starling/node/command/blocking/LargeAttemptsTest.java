package io.starling.node.command.blocking;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.Words;
import io.starling.storage.entry.Key;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LargeAttemptsTest extends FakeCluster {
  private void hold(int key) {
    segments.get(key % segments.size()).held.add(Key.of(Words.of(String.valueOf(key)).getFirst()));
  }

  private boolean nobodyIsRegistered() {
    return segments.stream().allMatch(segment -> segment.waits().isEmpty());
  }

  @BeforeEach
  void outgrow() {
    outgrows = true;
  }

  @Test
  void anOutgrownPopRunsAsATransaction() {
    Worker worker = new Worker(0, "blmpop 0 2 0 1 left count 9");
    run("rpush 1 a b");
    deliverWakeUps();
    assertEquals("1 a b", worker.answer);
    assertEquals(List.of("blmpop 0 1 1 left count 9"), transactions);
    assertTrue(nobodyIsRegistered());
  }

  @Test
  void theWaitGoesOnIfTheTransactionFindsNothing() {
    push(0);
    beforeTransaction = () -> run("del 0");
    Worker worker = new Worker(0, "brpop 0 0");
    push(0);
    beforeTransaction = () -> run("del 0");
    deliverWakeUps();
    assertNull(worker.answer);
    push(0);
    deliverWakeUps();
    assertEquals("0 job", worker.answer);
  }

  @Test
  void anOutgrownFirstAttemptLooksAtTheEarlierKeys() {
    afterRequest = () -> push(0, 1);
    assertEquals("0 job", new Worker(0, "brpop 0 1 0").answer);
  }

  @Test
  void aWokenStreamReadKeepsItsResolvedId() {
    run("xadd 1 1 f v");
    Worker reader = new Worker(0, "xread block 0 streams 1 $");
    run("xadd 1 2 f w");
    deliverWakeUps();
    assertEquals("1 2-0 f w", reader.answer);
  }

  @Test
  void aFirstStreamReadCoversTheRemainingStreamsAtOnce() {
    run("xadd 0 1 f v");
    run("xadd 3 1 f w");
    Worker reader = new Worker(0, "xread block 0 streams 0 1 3 0 0 0");
    assertEquals("0 1-0 f v 3 1-0 f w", reader.answer);
    assertEquals(1, transactions.size());
  }

  @Test
  void aBlockedClientIgnoresAKeyThatGotAnotherType() {
    Worker worker = new Worker(0, "brpop 0 3 0");
    run("set 0 text");
    push(3);
    deliverWakeUps();
    assertEquals("3 job", worker.answer);
  }

  @Test
  void aWaiterAtAHeldKeyTimesOutOrIsServedAfterwards() {
    outgrows = false;
    Worker hasty = new Worker(0, "brpop 0 2");
    Worker patient = new Worker(1, "brpop 0 0");
    hold(0);
    push(0);
    deliverWakeUps();
    pass(2_000);
    assertEquals("nil", hasty.answer);
    pass(20_000);
    assertNull(patient.answer);
    segments.getFirst().held.clear();
    pass(100);
    assertEquals("0 job", patient.answer);
  }

  @Test
  void aHeldKeyDoesNotKeepAWaiterFromItsOtherKeys() {
    outgrows = false;
    Worker worker = new Worker(0, "brpop 0 1 2 3 4 5 0");
    hold(1);
    push(4);
    deliverWakeUps();
    pass(900);
    assertNull(worker.answer);
    pass(200);
    assertEquals("4 job", worker.answer);
  }
}
