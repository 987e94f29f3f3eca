package io.starling.chaos.scenario.survival;

import io.starling.chaos.harness.arena.Arena;
import io.starling.chaos.harness.arena.OwnDisks;
import io.starling.chaos.harness.arena.Setting;
import io.starling.chaos.harness.faults.NoEffectException;
import io.starling.chaos.harness.faults.PlannedFault;
import io.starling.chaos.harness.faults.Scenario;
import io.starling.chaos.harness.faults.Scene;
import io.starling.chaos.harness.process.ClusterUnderTest;
import io.starling.chaos.harness.workload.StoreClient;
import io.starling.chaos.harness.workload.Workload;
import io.starling.chaos.harness.workload.WorkloadReport;
import io.starling.chaos.harness.workload.WorkloadSettings;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** One acceptance run: load, one fault after the other, each healed before the next, a verdict. */
final class SurvivalRun {
  /** Generous: how fast a node is back says the report, whether it comes back is judged. */
  private static final Duration READY_TIMEOUT = Duration.ofMinutes(2);

  private static final Duration LAST_PAUSE = Duration.ofSeconds(3);

  private final Arena arena;
  private final OwnDisks ground;
  private final Setting setting;
  private final ClusterUnderTest cluster;
  private final PrintWriter progress;
  private final List<Outage.Past> past = new ArrayList<>();
  private final List<Long> passedOverAt = new ArrayList<>();
  private final List<Check> checks = new ArrayList<>();
  private List<String> deleted = List.of();
  private long start;
  private boolean passesOver;
  private @Nullable UpgradeRehearsal upgrade;

  SurvivalRun(Arena arena, OwnDisks ground, Setting setting, PrintWriter progress) {
    this.arena = arena;
    this.ground = ground;
    this.setting = setting;
    this.cluster = arena.cluster();
    this.progress = progress;
  }

  /** A scenario that has no effect shall not end the run. It is not counted either. */
  void passOverWhatHasNoEffect() {
    passesOver = true;
  }

  /** Adds the steps of an upgrade between the faults and after the last one. */
  void rehearse(UpgradeRehearsal steps) {
    upgrade = steps;
  }

  /**
   * @param timeMax after which no further fault begins
   */
  SurvivalReport run(List<PlannedFault> plan, WorkloadSettings settings, Duration timeMax)
      throws IOException, InterruptedException {
    Optional<Timeouts> timeouts = timeouts();
    List<StoreClient> clients = arena.clients().clients();
    Workload workload = new Workload(settings, clients, arena.joinsSlots());
    start = System.nanoTime();
    workload.start();
    Footprints before;
    boolean isWell;
    try {
      Thread.sleep(LAST_PAUSE);
      before = Footprints.of(cluster.members());
      isWell = inflictAll(plan, workload, start + timeMax.toNanos());
      if (isWell && upgrade != null) {
        checks.addAll(upgrade.finish(progress));
      }
      Thread.sleep(LAST_PAUSE);
    } finally {
      workload.stop();
    }
    long end = System.nanoTime();
    if (isWell && arena.runsStarling()) {
      progress.println("comparing all replicas ...");
      checks.addAll(new Convergence(arena).checks());
      checks.add(Footprints.of(cluster.members()).comparedWith(before));
    }
    progress.println("reading back all keys ...");
    WorkloadReport judged = workload.judge(clients.getFirst());
    deleted = workload.deleted();
    List<Outage> outages = Outage.Past.all(past, passedOverAt, judged.answered(), start, end);
    if (isWell) {
      List<Scenario> scenarios = past.stream().map(each -> each.fault().scenario()).toList();
      timeouts.ifPresent(limits -> checks.add(limits.check(scenarios, outages)));
    }
    if (isWell && upgrade != null) {
      checks.addAll(upgrade.tryOldRelease());
    }
    return SurvivalReport.of(setting, outages, judged, checks, end - start);
  }

  /** Nobody knows what to expect of another server. */
  private Optional<Timeouts> timeouts() throws IOException {
    if (!arena.runsStarling()) {
      return Optional.empty();
    }
    int nodes = cluster.members().size();
    return Optional.of(new Timeouts(nodes, arena.operator().lease(), arena.timeout()));
  }

  /** Keys of the run that were deleted in the end. */
  List<String> deleted() {
    return deleted;
  }

  /** Ends with the first fault from which the cluster does not recover, if there is one: false. */
  private boolean inflictAll(List<PlannedFault> plan, Workload workload, long deadline)
      throws InterruptedException {
    PlannedFault last = plan.getFirst();
    try {
      for (PlannedFault fault : plan) {
        last = fault;
        Thread.sleep(fault.pause());
        if (System.nanoTime() - deadline > 0) {
          break;
        }
        inflict(fault, workload);
        if (upgrade != null) {
          upgrade.exercise(cluster.processes().get(fault.victim()));
        }
      }
      checks.add(
          new Check(SurvivalReport.RECOVERED, true, "after %d faults".formatted(past.size())));
      if (past.isEmpty()) {
        checks.add(
            new Check(
                "at least one fault was injected",
                false,
                passedOverAt.isEmpty() ? "time limit reached" : "no fault had an effect"));
      }
      return true;
    } catch (NoEffectException none) {
      checks.add(
          new Check(
              SurvivalReport.HAD_EFFECT, false, last.scenario().word() + ": " + none.getMessage()));
      return true;
    } catch (IOException broken) {
      progress.println("");
      checks.add(
          new Check(
              SurvivalReport.RECOVERED,
              false,
              last.scenario().word() + ": " + broken.getMessage()));
      return false;
    }
  }

  private void inflict(PlannedFault fault, Workload workload)
      throws IOException, InterruptedException {
    Scenario scenario = fault.scenario();
    progress.printf(
        "%5d s  %3d  %-23s node %d  ",
        Duration.ofNanos(System.nanoTime() - start).toSeconds(),
        past.size() + 1,
        scenario.word(),
        fault.victim() + 1);
    int primaries = cluster.processes().get(fault.victim()).server().primaries();
    SplittableRandom random = new SplittableRandom(fault.seed());
    Scene scene = new Scene(arena, workload, ground, fault.victim(), random);
    long preparedAt = System.nanoTime();
    long begunAt;
    try {
      begunAt = scenario.inflict(scene);
    } catch (NoEffectException none) {
      passedOverAt.add(preparedAt);
      passOver(scenario, scene, none);
      return;
    }
    cluster.awaitReady(READY_TIMEOUT);
    long readyAt = System.nanoTime();
    scenario.state().settle(scene);
    past.add(new Outage.Past(fault, primaries, preparedAt, begunAt, readyAt));
    progress.println(
        "primary of %3d segments; all ready after %,7d ms; %,11d requests so far"
            .formatted(
                primaries,
                Duration.ofNanos(readyAt - begunAt).toMillis(),
                workload.operationsSoFar()));
  }

  private void passOver(Scenario scenario, Scene scene, NoEffectException none)
      throws IOException, InterruptedException {
    scene.load().writeBulk(false);
    cluster.awaitReady(READY_TIMEOUT);
    scenario.state().settle(scene);
    progress.println("skipped: " + none.getMessage());
    if (!passesOver) {
      throw none;
    }
  }
}
