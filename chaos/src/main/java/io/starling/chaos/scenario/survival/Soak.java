package io.starling.chaos.scenario.survival;

import io.starling.chaos.harness.faults.Fault;
import io.starling.chaos.harness.faults.Means;
import io.starling.chaos.harness.faults.PlannedFault;
import io.starling.chaos.harness.faults.Scenario;
import io.starling.chaos.harness.faults.State;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;

/**
 * Round after round of faults on one cluster, until the time is over or something does not hold. Of
 * a round there stays only how long each fault was noticed, so that it can go on for days.
 *
 * @param scenarios of which each round draws some
 * @param faults in a round
 * @param nodes that the cluster begins with
 * @param seed of all that is drawn
 * @param timeMax after which no further round begins
 */
record Soak(List<Scenario> scenarios, int faults, int nodes, long seed, Duration timeMax) {
  /** One scenario in so many comes with a bad network, if that is among what may happen. */
  private static final int ON_A_BAD_NETWORK = 4;

  /** Who has so much time wants everything judged: the rounds that this takes fit in twice. */
  static final Duration JUDGED_FROM = Duration.ofMinutes(3);

  /** Ends no process. */
  private static final Scenario CALM = new Scenario(State.WRITING, Fault.HICCUP);

  /** Some faults under load, and a verdict. */
  @FunctionalInterface
  interface Round {
    /**
     * @param seed of the calls, which no other round has
     */
    SurvivalReport run(List<PlannedFault> plan, long seed) throws IOException, InterruptedException;
  }

  /**
   * All rounds as one. If no process has lived for long enough to tell whether it leaks, some calm
   * rounds follow.
   *
   * @param nanoClock in ticks of {@link System#nanoTime}
   */
  SurvivalReport run(Round round, LongSupplier nanoClock) throws IOException, InterruptedException {
    long begin = nanoClock.getAsLong();
    SurvivalReport all = round.run(plan(0), seed);
    int number = 1;
    for (; all.held() && nanoClock.getAsLong() - begin < timeMax.toNanos(); number++) {
      all = all.and(round.run(plan(number), seed + number));
    }
    if (timeMax.compareTo(JUDGED_FROM) < 0) {
      return all;
    }
    int last = number + Leaks.ROUNDS_MAX;
    for (; all.held() && !all.unjudged().isEmpty() && number < last; number++) {
      all = all.and(round.run(calmPlan(number), seed + number));
    }
    return all.withAllJudged();
  }

  private List<PlannedFault> calmPlan(int round) {
    return PlannedFault.plan(List.of(CALM), 1, nodes, seed + round);
  }

  private List<PlannedFault> plan(int round) {
    List<Scenario> drawn = new ArrayList<>(scenarios);
    SplittableRandom random = new SplittableRandom(seed + round);
    Collections.shuffle(drawn, random);
    List<Fault> ofNetwork =
        scenarios.stream()
            .flatMap(scenario -> scenario.faults().stream())
            .filter(fault -> fault.means() == Means.NETWORK)
            .distinct()
            .toList();
    for (int i = 0; i < drawn.size() && !ofNetwork.isEmpty(); i += ON_A_BAD_NETWORK) {
      // With two nodes of three dead there might be no packet for it to hit.
      if (!drawn.get(i).needs(Means.NETWORK) && drawn.get(i).state() != State.FAILING_OVER) {
        Scenario worse = drawn.get(i).with(ofNetwork.get(random.nextInt(ofNetwork.size())));
        drawn.set(i, worse.isPossible() ? worse : drawn.get(i));
      }
    }
    return PlannedFault.plan(drawn, faults, nodes, seed + round);
  }
}
