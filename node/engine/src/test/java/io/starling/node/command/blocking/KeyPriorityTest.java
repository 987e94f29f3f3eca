package io.starling.node.command.blocking;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.starling.node.command.Effect;
import io.starling.node.command.FakeSegment;
import io.starling.node.command.PrimaryState;
import io.starling.node.command.Words;
import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.command.observe.WaitQueues;
import io.starling.node.command.observe.WaiterId;
import io.starling.node.command.observe.WatchTable;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.CommandTable;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;

/** Each key is a digit, in the segment of that number modulo 3. Tests deliver the wake-ups. */
class KeyPriorityTest {
  private static final long MILLI = 1_000_000;

  private final List<Segment> segments = List.of(new Segment(), new Segment(), new Segment());
  private Runnable afterRequest = () -> {};
  private long now;
  private long sequence;
  private int level = FeatureLevel.ELASTIC;
  private int requests;
  private int lostRequest;
  private IntConsumer afterNumberedRequest = number -> {};

  private final class Segment implements PrimaryState {
    private final FakeSegment view = new FakeSegment(1_000);
    private final WaitQueues waits =
        new WaitQueues(() -> now, waiter -> {}, (key, type) -> view.typeOf(key) == type);

    private boolean down;

    Reply evaluate(List<byte[]> arguments) {
      if (down) {
        return Reply.failure(ErrorCode.CLUSTERDOWN, "no primary");
      }
      view.leadAs(this);
      view.effects().clear();
      Reply reply = CommandTable.evaluate(view, arguments);
      for (Effect effect : view.effects()) {
        if (effect instanceof Effect.KeyEvent event) {
          waits.changed(new DatabaseKey(0, event.key()));
        }
      }
      var unused = waits.settle();
      return reply;
    }

    @Override
    public WaitQueues waits() {
      return waits;
    }

    @Override
    public WatchTable watches() {
      throw new AssertionError("nobody watches");
    }

    @Override
    public Reply memoryRefusal() {
      return null;
    }
  }

  private final class Worker implements BlockedCommand.Driver {
    private final long number = sequence++ * BlockedCommand.PARTS_MAX;
    private final BlockedCommand command;
    private String poppedKey;

    Worker(String keys) {
      this(keys, "0");
    }

    Worker(String keys, String timeout) {
      List<byte[]> arguments = Words.of(("brpop " + keys + " " + timeout).split(" "));
      command =
          new BlockedCommand(
              BlockingCall.of(CommandTable.forSegment(arguments), arguments),
              new WaiterId(new NodeId(1, 1), number),
              key -> (key[0] - '0') % segments.size(),
              this);
      command.advance();
    }

    void wake(int part) {
      command.wake(number + part);
    }

    @Override
    public long elapsedNanos() {
      return now;
    }

    @Override
    public int featureLevel() {
      return level;
    }

    @Override
    public AttemptId nextAttempt() {
      return new AttemptId(number, ++sequence);
    }

    @Override
    public void submit(int segment, List<byte[]> arguments, Consumer<Reply> receiver) {
      requests++;
      Reply reply =
          requests == lostRequest
              ? Reply.failure(ErrorCode.UNKNOWN, "lost")
              : segments.get(segment).evaluate(arguments);
      afterNumberedRequest.accept(requests);
      Runnable next = afterRequest;
      afterRequest = () -> {};
      next.run();
      receiver.accept(reply);
    }

    @Override
    public void runAcrossSegments(Consumer<Reply> reply) {
      throw new AssertionError("no move");
    }

    @Override
    public void setTimer(long elapsedNanos) {}

    @Override
    public void blocked() {}

    @Override
    public void finished(Reply reply) {
      Reply.Bulk key = (Reply.Bulk) ((Reply.Array) reply).items().getFirst();
      poppedKey = String.valueOf(key.bytes()[0] - '0');
    }
  }

  private void push(int... keys) {
    for (int key : keys) {
      segments.get(key % segments.size()).evaluate(Words.of("lpush", String.valueOf(key), "job"));
    }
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
    assertEquals("0", new Worker("0 1 2").poppedKey);
  }

  @Test
  void aTransactionWithinOneSegmentIsTakenInKeyOrder() {
    afterRequest = () -> push(0, 3);
    assertEquals("0", new Worker("0 1 3").poppedKey);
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
    assertEquals("0", new Worker("0 1", "0.01").poppedKey);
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
    assertEquals("0", new Worker("0 1").poppedKey);
  }

  @Test
  void theFirstPassTakesFromAKeyThatATransactionFilledAlone() {
    pushInTransaction(1);
    assertEquals("1", new Worker("0 1 2").poppedKey);
  }

  @Test
  void theFirstPassDoesNotLookBackWithoutATransaction() {
    push(1);
    assertEquals("1", new Worker("0 1").poppedKey);
    assertEquals(3, requests, "two attempts and a cancellation");
  }

  @Test
  void noAttemptIsGuardedWhileAnOlderPrimaryIsPossible() {
    level = FeatureLevel.ELASTIC - 1;
    pushInTransaction(1);
    assertEquals("1", new Worker("0 1").poppedKey);
    assertEquals(3, requests, "two attempts and a cancellation");
  }

  @Test
  void aPopThatIsWokenForItsLastKeyTakesFromTheFirst() {
    Worker worker = new Worker("0 1 2");
    push(0, 1, 2);
    worker.wake(2);
    assertEquals("0", worker.poppedKey);
  }

  @Test
  void takesFromTheWokenKeyIfTheEarlierOnesAreEmpty() {
    Worker worker = new Worker("0 1 2");
    push(2);
    worker.wake(2);
    assertEquals("2", worker.poppedKey);
  }

  @Test
  void looksAgainAtTheFirstKeyWhenItFindsTheSecondFilled() {
    Worker worker = new Worker("0 1 2");
    push(2);
    afterRequest = () -> push(0, 1);
    worker.wake(2);
    assertEquals("0", worker.poppedKey);
  }

  @Test
  void passesAnEarlierKeyThatHasBeenUnavailableForASecond() {
    Worker worker = new Worker("0 1");
    segments.getFirst().down = true;
    push(1);
    worker.wake(1);
    assertNull(worker.poppedKey);

    now += 1_000 * MILLI;
    worker.command.advance();
    assertEquals("1", worker.poppedKey);
  }

  @Test
  void waitsForItsTurnAtAnEarlierKey() {
    Worker first = new Worker("0");
    Worker second = new Worker("0 1");
    push(0, 0, 1);
    second.wake(1);
    assertNull(second.poppedKey);

    first.wake(0);
    second.wake(0);
    assertEquals(List.of("0", "0"), List.of(first.poppedKey, second.poppedKey));
  }

  @Test
  void doesNotWaitLongForAWaiterThatDoesNotTakeItsTurn() {
    Worker first = new Worker("0");
    Worker second = new Worker("0 1");
    push(0, 1);
    second.wake(1);

    now += 30 * MILLI;
    second.command.advance();
    assertEquals("1", second.poppedKey);
    assertNull(first.poppedKey);
  }
}
