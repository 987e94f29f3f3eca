package io.starling.chaos.simulation.cluster;

import io.starling.node.command.LargeLimits;
import io.starling.node.command.TurnLimits;
import io.starling.node.transaction.WorkerSettings;
import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * When the requests of a run become large, and by which sizes they work then.
 *
 * @param memoryBytes the budget of each node
 */
public record LargeCharacter(
    TurnLimits turn, WorkerSettings worker, LargeLimits limits, long memoryBytes) {
  /** Locks are awaited for less time than the simulator gives a cluster to recover. */
  private static final LargeLimits LIMITS =
      new LargeLimits(1 << 20, 1 << 20, Duration.ofSeconds(5), Duration.ofSeconds(4));

  /** Those of a real node, under which a simulated request is almost never large. */
  static final LargeCharacter USUAL =
      new LargeCharacter(TurnLimits.DEFAULT, WorkerSettings.DEFAULT, LIMITS, 1L << 30);

  /** The same, but a transfer of a few keys takes several steps to copy and to apply them. */
  public static final LargeCharacter SHORT_STEPS =
      new LargeCharacter(
          TurnLimits.DEFAULT,
          new WorkerSettings(1_024, 1 << 20, 16, 4 << 20, 16L << 20),
          LIMITS,
          1L << 30);

  /** Limits so small that most requests are large, stage their changes, and queue for memory. */
  public static LargeCharacter drawTiny(RandomGenerator random) {
    return new LargeCharacter(
        new TurnLimits(
            random.nextBoolean() ? random.nextInt(4) : random.nextInt(60),
            random.nextInt(20, 400),
            random.nextInt(20, 2_000),
            random.nextInt(1, 4),
            random.nextInt(2, 30)),
        new WorkerSettings(
            random.nextBoolean() ? random.nextInt(8, 100) : random.nextInt(100, 1_000),
            random.nextInt(4) == 0 ? random.nextInt(100, 600) : 1 << 20,
            random.nextInt(3),
            64 << random.nextInt(6),
            1_000L << random.nextInt(6)),
        LIMITS,
        128L << 10);
  }

  public boolean isTiny() {
    return !equals(USUAL) && !equals(SHORT_STEPS);
  }
}
