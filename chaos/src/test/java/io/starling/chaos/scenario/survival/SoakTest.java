package io.starling.chaos.scenario.survival;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.checker.Call;
import io.starling.chaos.harness.faults.Fault;
import io.starling.chaos.harness.faults.PlannedFault;
import io.starling.chaos.harness.faults.Scenario;
import io.starling.chaos.harness.faults.State;
import io.starling.chaos.harness.workload.Answer;
import io.starling.chaos.harness.workload.MemoryStore;
import io.starling.chaos.harness.workload.StoreClient;
import io.starling.chaos.harness.workload.Workload;
import io.starling.chaos.harness.workload.WorkloadReport;
import io.starling.chaos.harness.workload.WorkloadSettings;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

final class SoakTest {
  private static final int ROUNDS = 10;
  private static final int CALLS = 20_000;
  private static final int THREADS = 4;
  private static final Check LAST = new Check("this is not the last round", false, "");

  private static final Scenario KILL = new Scenario(State.WRITING, Fault.KILL);
  private static final String LEAKS = "no node leaks";
  private static final Check UNJUDGED = Check.open(LEAKS, "too few rounds to tell");

  private final MemoryStore store = new MemoryStore(0);
  private long early;

  @Test
  void needsNoMoreMemoryAfterManyRoundsThanAfterAFew() throws Exception {
    Soak soak = new Soak(Scenario.all(), 6, 3, 1, Duration.ofMinutes(5));
    SurvivalReport all =
        soak.run(
            (plan, seed) -> {
              WorkloadReport judged = load(seed);
              assertTrue(judged.findings().isClean(), () -> judged.findings().toString());
              assertEquals(0, store.size(), "keys are left");
              early = seed == 3 ? usedBytes() : early;
              SurvivalReport report = SurvivalReportTest.report(judged);
              return seed == ROUNDS ? report.with(LAST) : report;
            },
            System::nanoTime);
    long grown = usedBytes() - early;
    assertTrue(all.operations() >= ROUNDS * CALLS, () -> all.operations() + " calls");
    // Until it is judged each call takes more than a hundred bytes, and some of them to the end.
    assertTrue(grown < CALLS * 30L, () -> "%,d bytes more".formatted(grown));
  }

  @Test
  void endsWithCalmRoundsIfFaultsHaveEndedEveryProcessTooSoonToJudgeIt() throws Exception {
    List<Scenario> calm = new ArrayList<>();
    SurvivalReport all =
        soakOfKills(
            Soak.JUDGED_FROM,
            plan -> {
              Scenario scenario = plan.getFirst().scenario();
              calm.addAll(scenario.equals(KILL) ? List.of() : List.of(scenario));
              return calm.size() == 3 ? new Check(LEAKS, true, "none") : UNJUDGED;
            });
    assertTrue(all.held() && all.unjudged().isEmpty(), all::text);
    assertEquals(Collections.nCopies(3, new Scenario(State.WRITING, Fault.HICCUP)), calm);
  }

  @Test
  void doesNotHoldIfSomethingIsLeftUnjudgedThoughThereWasTime() throws Exception {
    SurvivalReport all = soakOfKills(Soak.JUDGED_FROM, plan -> UNJUDGED);
    assertFalse(all.held());
    assertTrue(all.broken().contains(LEAKS), all::broken);
    assertTrue(soakOfKills(Soak.JUDGED_FROM.minusSeconds(1), plan -> UNJUDGED).held());
  }

  /** Of rounds that last half a minute each. */
  private static SurvivalReport soakOfKills(
      Duration timeMax, Function<List<PlannedFault>, Check> leaks) throws Exception {
    AtomicLong nanos = new AtomicLong();
    return new Soak(List.of(KILL), 2, 3, 1, timeMax)
        .run(
            (plan, seed) -> {
              nanos.addAndGet(Duration.ofSeconds(30).toNanos());
              return SurvivalReportTest.report(List.of(), List.of(leaks.apply(plan)));
            },
            nanos::get);
  }

  private WorkloadReport load(long seed) throws InterruptedException {
    WorkloadSettings settings =
        WorkloadSettings.DEFAULT.withThreads(THREADS).withCallsPerSecond(0).withSeed(seed);
    CountDownLatch enough = new CountDownLatch(CALLS);
    StoreClient counted = counted(enough);
    Workload workload = new Workload(settings, Collections.nCopies(THREADS, counted));
    workload.start();
    assertTrue(enough.await(60, TimeUnit.SECONDS), () -> enough.getCount() + " calls are missing");
    workload.stop();
    return workload.judge(store.client());
  }

  private StoreClient counted(CountDownLatch calls) {
    StoreClient client = store.client();
    return new StoreClient() {
      @Override
      public Answer call(Call call) {
        calls.countDown();
        return client.call(call);
      }

      @Override
      public void close() {}
    };
  }

  private static long usedBytes() {
    System.gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }

  @Test
  void noticesWhatComesBack() {
    StoreClient client = store.client();
    List<String> deleted = List.of("a", "b");
    assertTrue(SoakRounds.stillGone(deleted, client).held());
    client.call(new Call.Write("b", "1"));
    assertFalse(SoakRounds.stillGone(deleted, client).held());
  }
}
