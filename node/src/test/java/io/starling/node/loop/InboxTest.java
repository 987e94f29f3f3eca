package io.starling.node.loop;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.node.replication.Now;
import io.starling.node.routing.Levels;
import io.starling.node.routing.SegmentRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When what comes to a loop is taken, and in which order. */
class InboxTest {
  private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
  private final List<String> taken = new ArrayList<>();
  private final List<RuntimeException> bugs = new ArrayList<>();
  private long nowNanos;
  private final Inbox inbox =
      new Inbox(tasks::add, () -> new Now(nowNanos, 0), segment -> null, bugs::add);

  private void add(long connection, String command) {
    List<byte[]> words =
        Arrays.stream(command.split(" ")).map(word -> word.getBytes(US_ASCII)).toList();
    inbox.add(
        new SegmentRequest(7, words, Levels.DEFAULT, connection),
        now -> taken.add(command + " at " + now.monotonicNanos()));
  }

  private void endTurn() {
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
  }

  @Test
  void takesAllOfATurnInOrderAtATimeWhenAllHaveCome() {
    add(1, "SET a 1");
    nowNanos = 5;
    add(2, "GET a");
    assertEquals(List.of(), taken);
    assertEquals(1, tasks.size());
    nowNanos = 9;
    endTurn();
    assertEquals(List.of("SET a 1 at 9", "GET a at 9"), taken);
  }

  @Test
  void waitsForNoMoreWhenItIsFull() {
    for (int i = 1; i < Inbox.INPUTS_MAX; i++) {
      add(1, "SET a 1");
    }
    assertEquals(0, taken.size());
    add(1, "SET a 1");
    assertEquals(Inbox.INPUTS_MAX, taken.size());
  }

  @Test
  void letsOneConnectionReadOnlyALittleAheadOfItsReplies() {
    for (int connection = 1; connection <= 2 * Inbox.READS_IN_A_ROW_MAX; connection++) {
      add(connection, "GET a");
    }
    for (int i = 1; i < Inbox.READS_IN_A_ROW_MAX; i++) {
      add(99, "GET a");
      add(99, "SET a 1");
    }
    assertEquals(0, taken.size());
    add(99, "GET a");
    assertEquals(4 * Inbox.READS_IN_A_ROW_MAX - 1, taken.size());
  }

  @Test
  void whatAStepAddsOvertakesNothingAndGetsATimeOfItsOwn() {
    inbox.add(
        now -> {
          nowNanos = 3;
          add(1, "GET added");
          inbox.takeAll();
        });
    add(1, "GET waiting");
    endTurn();
    assertEquals(List.of("GET waiting at 0", "GET added at 3"), taken);
  }

  @Test
  void aBugCostsItsStepAndNoOther() {
    RuntimeException bug = new IllegalStateException();
    inbox.add(
        now -> {
          throw bug;
        });
    add(1, "GET a");
    endTurn();
    assertEquals(List.of(bug), bugs);
    assertEquals(List.of("GET a at 0"), taken);
  }
}
