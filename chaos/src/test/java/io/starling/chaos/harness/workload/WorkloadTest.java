package io.starling.chaos.harness.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.checker.Call;
import io.starling.chaos.checker.Outcome;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

final class WorkloadTest {
  private static final int THREADS = 4;
  private static final int CALLS = 20_000;

  private static final WorkloadSettings SETTINGS =
      new WorkloadSettings(THREADS, 2, 8, 100, CallMix.EVEN, 0, 1, Promise.LASTING);

  /** Slow enough that values reach their deadlines while their keys are still used. */
  private static final WorkloadSettings UNHURRIED =
      new WorkloadSettings(THREADS, 2, 8, 1_000, CallMix.EVEN, 4_000, 1, Promise.LASTING);

  private static final int UNHURRIED_CALLS = 4_000;
  private static final Duration LIFE_MAX = Duration.ofSeconds(2);
  private static final int RUNS_MAX = 20;

  @Test
  void findsNothingWrongWithAStoreThatKeepsItsWord() throws Exception {
    WorkloadReport report = run(new MemoryStore(0).client());
    assertTrue(report.findings().isClean(), () -> report.findings().toString());
    assertEquals(0, report.errorCount());
    assertTrue(report.answered().writes() > CALLS / 4, "writes were acknowledged");
  }

  @Test
  void writesLargeValuesAsWellAndLeavesNothingOfThem() throws Exception {
    MemoryStore store = new MemoryStore(0);
    AtomicInteger large = new AtomicInteger();
    StoreClient client =
        onEachCall(
            store.client(),
            call -> {
              boolean isLarge = call instanceof Call.Write write && write.value().length() > 60_000;
              large.addAndGet(isLarge ? 1 : 0);
            });
    WorkloadReport report = run(client, SETTINGS, CALLS, load -> load.writeBulk(true));
    assertTrue(report.findings().isClean(), () -> report.findings().toString());
    assertTrue(large.get() > 0, "large values were written");
    assertEquals(0, store.size());
  }

  @Test
  void catchesAStoreThatForgetsOneWriteInAHundred() throws Exception {
    WorkloadReport report = run(new MemoryStore(100).client());
    assertTrue(report.findings().contradictions() > 0, () -> report.findings().toString());
    assertFalse(report.findings().examples().isEmpty());
  }

  @Test
  void catchesAStoreThatKeepsWhatShouldBeGone() throws Exception {
    assertTrue(isCaught(3));
  }

  @Test
  void catchesAStoreThatDropsWhatShouldStillBeThere() throws Exception {
    assertTrue(isCaught(0.1));
  }

  @Test
  void allowsThatWhileItsClocksDiffer() throws Exception {
    StoreClient client = new MemoryStore(0, 0.1).client();
    WorkloadReport report =
        run(client, UNHURRIED, UNHURRIED_CALLS, load -> load.expectClocksApart(LIFE_MAX));
    assertTrue(report.findings().isClean(), () -> report.findings().toString());
  }

  @Test
  void catchesAStoreThatSaysNotAppliedOfWhatItApplied() throws Exception {
    StoreClient honest = new MemoryStore(0).client();
    WorkloadReport report = run(denyingOneIn(100, honest));
    assertTrue(report.findings().contradictions() > 0, () -> report.findings().toString());
    assertEquals(List.of(new CallError("TRYAGAIN", true)), List.copyOf(report.errors().keySet()));
  }

  @Test
  void findsNothingWrongWhereOutcomesAreUnknown() throws Exception {
    StoreClient honest = new MemoryStore(0).client();
    WorkloadReport report = run(losingOneIn(100, honest));
    assertTrue(report.findings().isClean(), () -> report.findings().toString());
    assertTrue(report.errorCount() > 0, "some outcomes were unknown");
  }

  /** Whether some run finds that values live so many times as long as they should. */
  private static boolean isCaught(double lives) throws InterruptedException {
    boolean caught = false;
    for (int run = 0; run < RUNS_MAX && !caught; run++) {
      StoreClient client = new MemoryStore(0, lives).client();
      caught = run(client, UNHURRIED, UNHURRIED_CALLS, load -> {}).findings().contradictions() > 0;
    }
    return caught;
  }

  private static WorkloadReport run(StoreClient client) throws InterruptedException {
    return run(client, SETTINGS, CALLS, load -> {});
  }

  /**
   * @param told to the load before it starts
   */
  private static WorkloadReport run(
      StoreClient client, WorkloadSettings settings, int calls, Consumer<Workload> told)
      throws InterruptedException {
    CountDownLatch enough = new CountDownLatch(calls);
    StoreClient counted = onEachCall(client, call -> enough.countDown());
    Workload workload = new Workload(settings, Collections.nCopies(THREADS, counted));
    told.accept(workload);
    workload.start();
    boolean inTime = enough.await(60, TimeUnit.SECONDS);
    workload.stop();
    assertTrue(inTime, () -> enough.getCount() + " calls are missing");
    return workload.judge(client);
  }

  private static StoreClient denyingOneIn(int share, StoreClient client) {
    return replacing(share, client, Answer.ofError("TRYAGAIN not now"));
  }

  private static StoreClient losingOneIn(int share, StoreClient client) {
    return replacing(share, client, Answer.lost("timeout"));
  }

  /** Makes the call, and gives another answer to one in so many that change something. */
  private static StoreClient replacing(int share, StoreClient client, Answer answer) {
    AtomicInteger writes = new AtomicInteger();
    return new StoreClient() {
      @Override
      public Answer call(Call call) {
        Answer honest = client.call(call);
        boolean sets = call instanceof Call.Write || call instanceof Call.WriteFor;
        boolean changes = sets && honest.outcome() instanceof Outcome.Applied;
        return changes && writes.incrementAndGet() % share == 0 ? answer : honest;
      }

      @Override
      public void close() {}
    };
  }

  private static StoreClient onEachCall(StoreClient client, Consumer<Call> action) {
    return new StoreClient() {
      @Override
      public Answer call(Call call) {
        action.accept(call);
        return client.call(call);
      }

      @Override
      public void close() {}
    };
  }
}
