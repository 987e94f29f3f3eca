package io.starling.chaos.scenario.survival;

import io.starling.chaos.checker.Call;
import io.starling.chaos.checker.Outcome;
import io.starling.chaos.harness.arena.Arena;
import io.starling.chaos.harness.faults.PlannedFault;
import io.starling.chaos.harness.workload.StoreClient;
import io.starling.chaos.harness.workload.WorkloadSettings;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** The rounds of a {@link Soak} on a cluster, and what only several of them together can show. */
final class SoakRounds implements Soak.Round {
  /** No round is cut short: what was begun is judged. */
  private static final Duration ROUND_MAX = Duration.ofDays(1);

  private static final int READS_MAX = 5;

  private final Arena arena;
  private final Supplier<SurvivalRun> runs;
  private final WorkloadSettings load;
  private final PrintWriter progress;
  private final Leaks leaks = new Leaks();
  private List<String> deleted = List.of();
  private int rounds;

  /**
   * @param runs makes a run on the cluster
   */
  SoakRounds(Arena arena, Supplier<SurvivalRun> runs, WorkloadSettings load, PrintWriter progress) {
    this.arena = arena;
    this.runs = runs;
    this.load = load;
    this.progress = progress;
  }

  @Override
  public SurvivalReport run(List<PlannedFault> plan, long seed)
      throws IOException, InterruptedException {
    SurvivalReport report = judged(plan, seed);
    rounds++;
    progress.printf("round %d %s%n", rounds, report.result());
    return report;
  }

  private SurvivalReport judged(List<PlannedFault> plan, long seed)
      throws IOException, InterruptedException {
    SurvivalRun run = runs.get();
    run.passOverWhatHasNoEffect();
    SurvivalReport report = run.run(plan, load.withSeed(seed), ROUND_MAX);
    if (!report.held()) {
      return report;
    }
    Check gone = stillGone(deleted, arena.clients().clients().getFirst());
    deleted = run.deleted();
    if (!arena.runsStarling()) {
      return report.with(gone);
    }
    leaks.look(arena.cluster().members(), rounds);
    return report.with(gone).with(leaks.check());
  }

  /** A node that was away when keys were deleted has them still, and must not bring them back. */
  static Check stillGone(List<String> deleted, StoreClient client) {
    List<String> back = deleted.stream().filter(key -> isThere(key, client)).toList();
    return new Check(
        "keys deleted in the previous round stay deleted",
        back.isEmpty(),
        back.isEmpty()
            ? "%,d keys checked".formatted(deleted.size())
            : "%,d of %,d keys reappeared or are unreadable, such as %s"
                .formatted(back.size(), deleted.size(), back.getFirst()));
  }

  /** One that cannot be read may be there. */
  private static boolean isThere(String key, StoreClient client) {
    for (int i = 0; i < READS_MAX; i++) {
      if (client.call(new Call.Read(key)).outcome() instanceof Outcome.Returned(String value)) {
        return value != null;
      }
    }
    return true;
  }
}
