package io.starling.chaos.simulation;

import io.starling.chaos.simulation.check.Trace.Detail;
import io.starling.chaos.simulation.cluster.Incidents;
import io.starling.chaos.simulation.cluster.Incidents.Incident;
import io.starling.chaos.simulation.cluster.Sabotage;
import java.util.SortedSet;
import java.util.function.Supplier;

/**
 * What a run depends on: two runs with the same seed, sabotage and omissions are the same.
 *
 * @param sabotage how the nodes are broken on purpose; a new one for each run
 * @param leftOut what would be done to the cluster, and is not
 * @param gossips whether ScaleCube's own code tells nodes who is there, and not a model of it
 * @param large whether its limits are so small that most requests are large
 * @param transfers whether an operator certainly orders groups, splits and merges
 * @param detail how much of what happened is told if it fails
 */
public record RunSetup(
    long seed,
    Supplier<Sabotage> sabotage,
    SortedSet<Incident> leftOut,
    boolean gossips,
    boolean large,
    boolean transfers,
    Detail detail) {
  private static final int LARGE_ONE_IN = 16;

  private static final int PARTITIONED_ONE_IN = 3;

  /** Whether its nodes group, split and merge by their own rules. */
  public boolean changesLayout() {
    return transfers || Math.floorMod(seed, PARTITIONED_ONE_IN) == 0;
  }

  /** A run of nodes as they are. */
  public static RunSetup of(long seed) {
    return of(seed, () -> Sabotage.NONE);
  }

  /** A run of nodes that are broken on purpose. */
  public static RunSetup of(long seed, Supplier<Sabotage> sabotage) {
    boolean large =
        Math.floorMod(seed + 1, LARGE_ONE_IN) == 0 || sabotage.get().concernsLargeRequests();
    return new RunSetup(
        seed,
        sabotage,
        Incidents.NONE,
        /* gossips= */ false,
        large,
        sabotage.get().concernsTransfers(),
        Detail.NOTHING);
  }

  /** The same run, without some of what is done to the cluster. */
  public RunSetup without(SortedSet<Incident> omitted) {
    return new RunSetup(seed, sabotage, omitted, gossips, large, transfers, detail);
  }

  /** The same run, with so much told of it at its end. */
  public RunSetup traced(Detail told) {
    return new RunSetup(seed, sabotage, leftOut, gossips, large, transfers, told);
  }

  /** The same run with the membership of real nodes. */
  public RunSetup gossiping(boolean wanted) {
    return new RunSetup(seed, sabotage, leftOut, wanted, large, transfers, detail);
  }

  /** The same run with tiny limits, if they are wanted. */
  public RunSetup forcingLarge(boolean wanted) {
    return new RunSetup(seed, sabotage, leftOut, gossips, large || wanted, transfers, detail);
  }

  /** The same run with changes of the layout, if they are wanted. */
  public RunSetup transferring(boolean wanted) {
    return new RunSetup(seed, sabotage, leftOut, gossips, large, transfers || wanted, detail);
  }
}
