package io.starling.node.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.storage.buffer.WriteBehind.Backlog;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WriteBackPlanTest {
  private static final long MIB = 1 << 20;
  private static final long SECOND = 1_000_000_000;
  private static final long STORE_BYTES = 20 * MIB;
  private static final long BATCH_BYTES = 100 * MIB;

  @ParameterizedTest
  @ValueSource(ints = {20, 125, 1_000})
  void usesMostOfTheTimeAndEndsByTheDeadlineOnAnyDisk(int mibPerSecond) {
    long deadline = 60 * SECOND;
    List<Backlog> backlog =
        IntStream.range(0, 10_000).mapToObj(at -> new Backlog(at, at, STORE_BYTES)).toList();
    WriteBackPlan plan = new WriteBackPlan(backlog, BATCH_BYTES, 0, deadline);
    long now = 0;
    int unsynced = 0;
    do {
      int drained = plan.next(now).size();
      now += unsynced * STORE_BYTES * SECOND / (mibPerSecond * MIB);
      unsynced = drained;
    } while (unsynced > 0);

    assertTrue(now > deadline * 3 / 4 && now <= deadline, "ended after " + now + " ns");
  }

  @Test
  void writesOneBatchOfTheOldestChangesEvenAfterTheDeadline() {
    List<Backlog> backlog =
        IntStream.range(0, 8).mapToObj(at -> new Backlog(at, 8 - at, STORE_BYTES)).toList();
    WriteBackPlan plan = new WriteBackPlan(backlog, BATCH_BYTES, SECOND, 0);

    assertEquals(backlog.reversed().subList(0, 5), plan.next(SECOND));
    assertEquals(List.of(), plan.next(SECOND));
  }

  @Test
  void passesOverAStoreThatIsTooLargeForTheTimeLeft() {
    List<Backlog> backlog = List.of(new Backlog(0, 0, 4_000 * MIB), new Backlog(1, 1, STORE_BYTES));

    assertEquals(
        backlog.subList(1, 2), new WriteBackPlan(backlog, BATCH_BYTES, 0, 20 * SECOND).next(0));
    assertEquals(
        backlog.subList(0, 1), new WriteBackPlan(backlog, BATCH_BYTES, 0, 300 * SECOND).next(0));
  }
}
