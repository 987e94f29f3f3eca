package io.starling.chaos.simulation.fault;

import io.starling.chaos.simulation.check.InvariantViolatedException;
import io.starling.chaos.simulation.cluster.Cluster;
import io.starling.chaos.simulation.cluster.Incidents.Source;
import io.starling.chaos.simulation.world.EventQueue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Lets things go wrong, one after the other, each for a while; some at the same time. Which kinds
 * there are at all, and how often, is drawn first: a run in which everything goes wrong never gets
 * to what goes wrong only when all else is well (Groce et al., Swarm Testing, 2012).
 */
public final class Faults {
  private static final long MILLI = 1_000_000;

  /** After so many faults a run is left alone, so that its clients come to an end. */
  private static final int COUNT_MAX = 200;

  /** How much more often one kind happens than another. */
  private static final int WEIGHT_MAX = 6;

  /** What cannot always happen: a run with nothing else would never see enough. */
  private static final Set<FaultKind> CONDITIONAL =
      Collections.unmodifiableSet(
          EnumSet.of(
              FaultKind.POWER_LOSS,
              FaultKind.BLACKOUT,
              FaultKind.WIPE,
              FaultKind.FAILING_DISK,
              FaultKind.FULL_DISK,
              FaultKind.DAMAGED_DISK,
              FaultKind.WRONG_CLOCK,
              FaultKind.ROLLBACK,
              FaultKind.SLOW_NODE,
              FaultKind.CUT_LINK));

  private final Cluster cluster;
  private final EventQueue queue;
  private final SplittableRandom random;
  private final SplittableRandom aftershocks;
  private final LossBudget budget;
  private final List<FaultKind> kinds = new ArrayList<>();
  private final EnumMap<FaultKind, Integer> injected = new EnumMap<>(FaultKind.class);
  private final long intervalNanosMax;
  private final long durationNanosMax;
  private final int percentAtTransition;
  private int leftOut;
  private boolean stopped;

  public Faults(Cluster cluster, LossBudget budget, SplittableRandom random) {
    this.cluster = cluster;
    this.queue = cluster.queue();
    this.random = random;
    this.aftershocks = random.split();
    this.budget = budget;
    int percent = random.nextInt(10, 85);
    for (FaultKind kind : FaultKind.values()) {
      int weight = random.nextInt(100) < percent ? random.nextInt(1, WEIGHT_MAX) : 0;
      for (int i = 0; i < weight; i++) {
        kinds.add(kind);
      }
    }
    if (CONDITIONAL.containsAll(kinds)) {
      kinds.add(FaultKind.CRASH);
    }
    this.intervalNanosMax = random.nextLong(200 * MILLI, 3000 * MILLI);
    this.durationNanosMax = random.nextLong(300 * MILLI, 6000 * MILLI);
    this.percentAtTransition = random.nextBoolean() ? 0 : random.nextInt(1, 25);
    cluster.witness().transitions().watch(_ -> strikeAtTransition());
  }

  /** Much of what can go wrong goes wrong only just after something else has happened. */
  private void strikeAtTransition() {
    if (aftershocks.nextInt(100) < percentAtTransition) {
      SplittableRandom own = aftershocks.split();
      queue.after(
          1 + own.nextLong(1 + own.nextLong(20 * MILLI)), () -> strike(Source.AFTERSHOCK, own));
    }
  }

  /** Begins. */
  public void start() {
    budget.watch();
    next();
  }

  private void next() {
    SplittableRandom own = random.split();
    queue.after(
        1 + own.nextLong(intervalNanosMax),
        () -> {
          if (!stopped) {
            strike(Source.FAULT, own);
            next();
          }
        });
  }

  private void strike(Source source, SplittableRandom own) {
    if (stopped || count() >= COUNT_MAX) {
      return;
    }
    if (!cluster.incidents().happens(source)) {
      leftOut++;
      return;
    }
    FaultKind kind = kinds.get(own.nextInt(kinds.size()));
    InjectedFault blow = new InjectedFault(cluster, budget, durationNanosMax, own);
    if (blow.strike(kind)) {
      injected.merge(kind, 1, Integer::sum);
      cluster
          .witness()
          .trace()
          .incident(
              queue.nowNanos(), InvariantViolatedException.NO_SEGMENT, () -> kind + " " + blow);
    }
  }

  /** Ends all that is wrong; nothing goes wrong any more. */
  public void stop() {
    stopped = true;
    budget.close();
    InjectedFault.heal(cluster);
    cluster.machines().forEach(machine -> machine.disk().stopWorkerFailures());
  }

  /** Whether a fault is under way that must not be cut short. */
  public boolean isOneLasting() {
    return budget.isFaultLasting();
  }

  /** How many faults there were, those that were left out among them. */
  public int count() {
    return leftOut + injected.values().stream().mapToInt(Integer::intValue).sum();
  }

  /** How often each kind was injected. */
  public EnumMap<FaultKind, Integer> injected() {
    return injected;
  }
}
