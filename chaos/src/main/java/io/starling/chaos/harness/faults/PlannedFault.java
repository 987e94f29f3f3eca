package io.starling.chaos.harness.faults;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A fault to come.
 *
 * @param victim number of a node, from 0
 * @param pause between the moment all nodes are ready and the fault
 * @param seed of all that the fault leaves open
 */
public record PlannedFault(Scenario scenario, int victim, Duration pause, long seed) {
  private static final int PAUSE_MILLIS_MIN = 1_500;
  private static final int PAUSE_MILLIS_SPREAD = 2_000;

  /** One in so many hits the newcomer, where there is one. */
  private static final int NEWCOMER = 3;

  /**
   * That many faults, of the scenarios in turn, the victims as the seed says but each in its turn.
   *
   * @param nodes that the cluster begins with
   */
  public static List<PlannedFault> plan(List<Scenario> scenarios, int count, int nodes, long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    List<PlannedFault> plan = new ArrayList<>();
    List<Integer> left = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      if (left.isEmpty()) {
        for (int node = 0; node < nodes; node++) {
          left.add(node);
        }
      }
      Scenario scenario = scenarios.get(i % scenarios.size());
      int victim = left.remove(/* index */ random.nextInt(left.size()));
      if (scenario.state().needsNewcomer() && random.nextInt(NEWCOMER) == 0) {
        victim = nodes;
      }
      int millis = PAUSE_MILLIS_MIN + random.nextInt(PAUSE_MILLIS_SPREAD);
      plan.add(new PlannedFault(scenario, victim, Duration.ofMillis(millis), random.nextLong()));
    }
    return plan;
  }

  /** Each node once, from the first to the last, that many times over. */
  public static List<PlannedFault> rollingRestart(int nodes, int rounds) {
    Scenario restart = new Scenario(State.WRITING, Fault.RESTART);
    List<PlannedFault> plan = new ArrayList<>();
    for (int i = 0; i < nodes * rounds; i++) {
      plan.add(new PlannedFault(restart, i % nodes, Duration.ofMillis(PAUSE_MILLIS_MIN), i));
    }
    return plan;
  }
}
