package io.starling.chaos.simulation.plans;

import io.starling.chaos.simulation.RunReport.Failure;
import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.chaos.simulation.plans.PlanFindings.Violation;
import io.starling.chaos.simulation.seeds.WorkerPool;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.PlanValidator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Validates a plan by simulating each excerpt of the cluster with every seed. */
public final class SimulatingPlanValidator implements PlanValidator {
  private static final int PROGRESS_LINES = 10;

  private final Supplier<Sabotage> sabotage;

  /** With nodes as they are. */
  public SimulatingPlanValidator() {
    this(() -> Sabotage.NONE);
  }

  /**
   * @param sabotage how the nodes are broken on purpose; a new one for each run
   */
  SimulatingPlanValidator(Supplier<Sabotage> sabotage) {
    this.sabotage = sabotage;
  }

  /** One run, and the same without the plan if something was violated. */
  private record Run(long seed, PlanSimulation.Report report, @Nullable Violation violation) {}

  @Override
  public Findings validate(Task task, Consumer<String> progress)
      throws CommandFailedException, InterruptedException {
    KnownCluster cluster = new KnownCluster(task.cluster());
    List<Step> steps = PlanCheck.follow(PlanFile.read(task.plan()), cluster);
    List<Excerpt> excerpts = Excerpt.of(steps, cluster);
    PlanFindings findings =
        new PlanFindings(steps, scope(excerpts, cluster), Risks.of(cluster, steps));
    Counter counter = new Counter(excerpts.size() * task.seeds(), progress);
    WorkerPool.work(
        excerpts.stream().flatMap(excerpt -> runs(excerpt, task)),
        run -> {
          findings.add(run.report());
          Violation violation = run.violation();
          if (violation != null) {
            findings.violated(run.seed(), violation);
          }
          counter.done(run.report().failure() != null);
        });
    return findings;
  }

  private Stream<Callable<Run>> runs(Excerpt excerpt, Task task) {
    return LongStream.range(task.firstSeed(), task.firstSeed() + task.seeds())
        .mapToObj(seed -> () -> run(excerpt, seed));
  }

  private Run run(Excerpt excerpt, long seed) {
    PlanSimulation.Report report = PlanSimulation.play(excerpt, seed, sabotage.get());
    Failure failure = report.failure();
    return new Run(
        seed,
        report,
        failure == null
            ? null
            : new Violation(
                failure,
                PlanSimulation.play(excerpt.withoutMoves(), seed, sabotage.get()).failure()
                    != null));
  }

  private static String scope(List<Excerpt> excerpts, KnownCluster cluster) {
    String all =
        "%d nodes and %d segments".formatted(cluster.nodes().size(), cluster.placements().size());
    if (excerpts.isEmpty()) {
      return "Nothing is simulated: the plan moves nothing.";
    }
    if (excerpts.size() > 1) {
      return "Simulated in %d parts, each with a subset of the moves and of the %s."
          .formatted(excerpts.size(), all);
    }
    Excerpt only = excerpts.getFirst();
    long moving = only.segments().stream().filter(part -> !part.steps().isEmpty()).count();
    return "Simulated %d nodes and %d segments (%d moved by the plan) out of %s."
        .formatted(only.nodes().size(), only.segments().size(), moving, all);
  }

  /** Says now and then how many runs are done. */
  private static final class Counter {
    private final int all;
    private final Consumer<String> progress;
    private int done;
    private int failed;

    Counter(int all, Consumer<String> progress) {
      this.all = all;
      this.progress = progress;
    }

    void done(boolean violated) {
      done++;
      failed += violated ? 1 : 0;
      if (done % Math.max(1, all / PROGRESS_LINES) == 0) {
        progress.accept(
            "%d of %d runs, %s"
                .formatted(done, all, failed == 0 ? "none failed" : failed + " failed"));
      }
    }
  }
}
