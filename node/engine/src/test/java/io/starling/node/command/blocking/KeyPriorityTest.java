package io.starling.node.command.blocking;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.starling.storage.id.FeatureLevel;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeyPriorityTest extends FakeCluster {
  private Worker worker(String keys) {
    segments.forEach(segment -> segment.view.setFeatureLevel(level));
    return new Worker(0, "brpop " + keys + " 0");
  }

  private void pushInTransaction(int... keys) {
    push(keys);
    for (int key : keys) {
      segments.get(key).view.setQuietNanos(0);
    }
  }

  @Test
  void aTransactionDuringTheFirstPassIsTakenInKeyOrder() {
    afterRequest = () -> pushInTransaction(0, 1, 2);
    assertEquals("0", worker("0 1 2").poppedKey());
  }

  @Test
  void aTransactionWithinOneSegmentIsTakenInKeyOrder() {
    afterRequest = () -> push(0, 3);
    assertEquals("0", worker("0 1 3").poppedKey());
  }

  @Test
  void looksBackEvenAfterItsTimeout() {
    afterNumberedRequest =
        number -> {
          if (number == 1) {
            pushInTransaction(0, 1);
            now += 50 * MILLI;
          }
        };
    assertEquals("0", new Worker(0, "brpop 0 1 0.01").poppedKey());
  }

  @Test
  void anAttemptThatWasLostIsRepeatedWithItsGuard() {
    lostRequest = 2;
    int renewalAfterRecall = 4;
    afterNumberedRequest =
        number -> {
          if (number == renewalAfterRecall) {
            pushInTransaction(0, 1);
          }
        };
    assertEquals("0", worker("0 1").poppedKey());
  }

  @Test
  void theFirstPassTakesFromAKeyThatATransactionFilledAlone() {
    pushInTransaction(1);
    assertEquals("1", worker("0 1 2").poppedKey());
  }

  @Test
  void theFirstPassDoesNotLookBackWithoutATransaction() {
    push(1);
    assertEquals("1", worker("0 1").poppedKey());
    assertEquals(3, requests, "two attempts and a cancellation");
  }

  @Test
  void noAttemptIsGuardedWhileAnOlderPrimaryIsPossible() {
    level = FeatureLevel.ELASTIC - 1;
    pushInTransaction(1);
    assertEquals("1", worker("0 1").poppedKey());
    assertEquals(3, requests, "two attempts and a cancellation");
  }

  @Test
  void aPopThatIsWokenForItsLastKeyTakesFromTheFirst() {
    Worker worker = worker("0 1 2");
    push(0, 1, 2);
    worker.wake(2);
    assertEquals("0", worker.poppedKey());
  }

  @Test
  void takesFromTheWokenKeyIfTheEarlierOnesAreEmpty() {
    Worker worker = worker("0 1 2");
    push(2);
    worker.wake(2);
    assertEquals("2", worker.poppedKey());
  }

  @Test
  void looksAgainAtTheFirstKeyWhenItFindsTheSecondFilled() {
    Worker worker = worker("0 1 2");
    push(2);
    afterRequest = () -> push(0, 1);
    worker.wake(2);
    assertEquals("0", worker.poppedKey());
  }

  @Test
  void passesAnEarlierKeyThatHasBeenUnavailableForASecond() {
    Worker worker = worker("0 1");
    down.add(0);
    push(1);
    worker.wake(1);
    assertNull(worker.poppedKey());

    pass(1_000);
    assertEquals("1", worker.poppedKey());
  }

  @Test
  void waitsForItsTurnAtAnEarlierKey() {
    Worker first = worker("0");
    Worker second = worker("0 1");
    push(0, 0, 1);
    second.wake(1);
    assertNull(second.poppedKey());

    first.wake(0);
    second.wake(0);
    assertEquals(List.of("0", "0"), List.of(first.poppedKey(), second.poppedKey()));
  }

  @Test
  void takesFromAnEarlierKeyOnceItsSilentWaiterIsPassedOver() {
    Worker first = worker("0");
    Worker second = worker("0 1");
    push(0, 1);

    second.wake(1);
    pass(30);
    assertNull(second.poppedKey());
    pass(490);

    assertEquals("0", second.poppedKey());
    assertNull(first.poppedKey());
  }

  @Test
  void keepsTheOrderOfKeysInOneSegmentBehindASilentWaiter() {
    Worker _ = worker("0");
    Worker second = worker("0 3");
    push(0, 3);

    second.wake(0);
    assertNull(second.poppedKey());
    pass(520);
    second.wake(0);

    assertEquals("0", second.poppedKey());
  }

  @Test
  void doesNotWaitLongForAWaiterThatAwaitsAnotherTurnItself() {
    Worker _ = worker("2");
    Worker first = worker("2 0");
    Worker second = worker("0 1");
    push(0, 1, 2);

    first.wake(1);
    second.wake(1);
    pass(50);

    assertEquals("1", second.poppedKey());
    assertNull(first.poppedKey());
  }
}
