package io.starling.chaos.evaluation.balance;

import io.starling.forecast.scaling.ScalingAdvice;
import io.starling.forecast.scaling.Told;
import io.starling.forecast.shed.PastMoves;
import io.starling.forecast.shed.Policy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Equal nodes under a load that changes, to see what comes of a way to balance it. It begins
 * balanced for what the day before was on average.
 */
public final class LoadedCluster {
  /** Of every node. */
  public static final int CORES = 8;

  /** What a segment's copies bear together, beside what its primary does. */
  public static final double COST_OF_COPIES = 1 + 2 * ModelSegment.BACKUP_SHARE;

  /** Of its processors: a node that is asked for more makes its clients wait. */
  private static final double OVERLOADED = 0.8;

  private static final int ZONES = 5;
  private static final double FILL = 0.5;
  private static final int STEP_SECONDS = 5;
  private static final double METER_SECONDS = 60;
  private static final int DECISION_SECONDS = 10;

  /** Of the bandwidth: copies give way to clients, but come to an end. */
  private static final double ROOM_MIN = 0.05;

  private static final int NEVER = Integer.MAX_VALUE;
  private static final int SETTLING_SECONDS = 7200;
  private static final int PERIOD_SECONDS = 300;
  private static final int DAY_SECONDS = 86_400;

  private final Cluster cluster;
  private final Policy policy;
  private final StatusAges ages;
  private final long seed;
  private final List<Period> periods = new ArrayList<>();
  private long violationSeconds;
  private double busiest;
  private double nodeHours;

  /**
   * A few minutes.
   *
   * @param second at its end
   * @param busiest highest utilisation of any node within it
   * @param violationSeconds so far, summed over nodes: seconds in which a node was asked for more
   *     than 80 % of what it can do
   * @param roles passed so far
   * @param copies moved so far
   * @param bytes shipped so far
   * @param nodeHours so far, of as many nodes as {@link ScalingAdvice} wanted
   */
  public record Period(
      int second,
      double busiest,
      long violationSeconds,
      int roles,
      int copies,
      double bytes,
      double nodeHours) {}

  public LoadedCluster(int nodes, int segments, Policy policy, long seed) {
    InitialPlacement founding = new InitialPlacement(seed);
    for (int i = 0; i < nodes; i++) {
      founding.node(CORES, "z" + i % ZONES);
    }
    this.cluster = founding.cluster(segments, FILL);
    this.policy = policy;
    this.ages = StatusAges.measured(nodes, seed);
    this.seed = seed;
  }

  /**
   * Runs for a while; once.
   *
   * @param from the first second, a day or more
   * @param sheds whether nodes move anything
   */
  public List<Period> play(int from, int to, Demand demand, boolean sheds) {
    settle(from, demand);
    Conduct conduct = new Conduct(sheds ? DECISION_SECONDS : NEVER, ROOM_MIN, demand.distances());
    BalanceRun run = new BalanceRun(cluster, policy, ages, conduct, seed);
    run.run(
        from,
        to,
        second -> {
          if (second % STEP_SECONDS == 0) {
            step(demand, second);
          }
          if ((second + 1) % PERIOD_SECONDS == 0) {
            end(second + 1, run.traffic().ledger(), demand.distances());
          }
        });
    return List.copyOf(periods);
  }

  private void settle(int from, Demand demand) {
    for (ModelSegment segment : cluster.segments()) {
      double sum = 0;
      for (int second = from - DAY_SECONDS; second < from; second += PERIOD_SECONDS) {
        sum += demand.cores(segment.number, second);
      }
      segment.measured(sum * PERIOD_SECONDS / DAY_SECONDS);
    }
    Conduct calm = new Conduct(DECISION_SECONDS, ROOM_MIN, List.of());
    new BalanceRun(cluster, policy, ages, calm, seed)
        .run(from - SETTLING_SECONDS, from, second -> {});
    cluster.segments().forEach(segment -> segment.pastMoves = PastMoves.NONE);
  }

  private void step(Demand demand, int second) {
    demand.begin(second, this::primary);
    double[] asked = new double[cluster.nodes().size()];
    for (ModelSegment segment : cluster.segments()) {
      double cores = demand.cores(segment.number, second);
      for (int member : segment.members) {
        asked[member] += member == segment.primary ? cores : cores * ModelSegment.BACKUP_SHARE;
      }
      double measured = segment.factor();
      segment.measured(measured + (cores - measured) * STEP_SECONDS / METER_SECONDS);
      segment.foresee(demand);
    }
    for (double cores : asked) {
      busiest = Math.max(busiest, cores / CORES);
      violationSeconds += cores > OVERLOADED * CORES ? STEP_SECONDS : 0;
    }
  }

  private int primary(int segment) {
    return cluster.segments().get(segment).primary;
  }

  private void end(int second, Traffic.Ledger moved, List<Duration> distances) {
    nodeHours += PERIOD_SECONDS / 3_600.0 * nodesWanted(distances);
    periods.add(
        new Period(
            second, busiest, violationSeconds, moved.roles, moved.copies, moved.bytes, nodeHours));
    busiest = 0;
  }

  /** By what is expected: nodes of this model tell no upper bounds. */
  private int nodesWanted(List<Duration> distances) {
    List<Told> told =
        cluster.nodes().stream()
            .map(node -> new Told(node.capacity, node.load, node.load))
            .toList();
    return ScalingAdvice.of(told, distances, policy.nodeThreshold(), InitialPlacement.REPLICAS)
        .wanted();
  }
}
