package io.starling.chaos.simulation.seeds;

import io.starling.chaos.simulation.RunReport;
import io.starling.chaos.simulation.RunSetup;
import io.starling.chaos.simulation.Simulation;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/**
 * Consecutive seeds.
 *
 * @param first seed
 * @param count of seeds, at least 1
 */
public record SeedRange(long first, int count) {
  /** One in so many seeds runs twice: both runs must be the same. */
  private static final int REPEATED_ONE_IN = 50;

  public SeedRange {
    if (count < 1) {
      throw new IllegalArgumentException("--seeds must be at least 1, not " + count);
    }
  }

  /** What became of a seed. */
  record Finished(RunReport report, boolean differed) {}

  /** Runs all seeds with nodes as they are. */
  SeedTotals run(Consumer<RunReport> progress) throws InterruptedException {
    return run(RunSetup::of, () -> false, progress);
  }

  /**
   * Runs all seeds, as many at a time as there are processors, and shows each report as it comes,
   * in the caller's thread.
   *
   * @param setups what each seed is run with
   * @param over whether no other seed is to be begun; those that were run are the first ones
   */
  SeedTotals run(LongFunction<RunSetup> setups, BooleanSupplier over, Consumer<RunReport> progress)
      throws InterruptedException {
    SeedTotals totals = new SeedTotals();
    WorkerPool.work(
        LongStream.range(first, first + count)
            .mapToObj(seed -> () -> finish(setups.apply(seed), over)),
        (Optional<Finished> ended) ->
            ended.ifPresent(finished -> {
              totals.add(finished);
              progress.accept(finished.report());
            }));
    return totals;
  }

  private static Optional<Finished> finish(RunSetup setup, BooleanSupplier over) {
    return over.getAsBoolean() ? Optional.empty() : Optional.of(finish(setup));
  }

  private static Finished finish(RunSetup setup) {
    RunReport report = Simulation.run(setup);
    boolean again = report.failure() != null || setup.seed() % REPEATED_ONE_IN == 0;
    boolean differed = again && Simulation.run(setup).digest() != report.digest();
    return new Finished(report, differed);
  }
}
