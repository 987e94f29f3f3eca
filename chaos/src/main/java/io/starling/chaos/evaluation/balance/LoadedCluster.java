package io.starling.chaos.evaluation.balance;

import io.starling.forecast.scaling.ScalingAdvice;
import io.starling.forecast.scaling.Told;
import io.starling.forecast.shed.Policy;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * Equal nodes under a load that changes, to see what comes of a way to balance it. It begins
 * balanced for what the day before was on average.
 */
public final class LoadedCluster {
  /** Between two samples of the workload. */
  public static final int STEP_SECONDS = 5;

  /** Of every node. */
  public static final int CORES = 8;

  /** What a segment's copies bear together, beside what its primary does. */
  public static final double COST_OF_COPIES = 1 + 2 * ModelSegment.BACKUP_SHARE;

  /** Of its processors: a node that is asked for more makes its clients wait. */
  private static final double OVERLOADED = 0.8;

  private static final int ZONES = 5;
  private static final double FILL = 0.5;
  private static final int DECISION_SECONDS = 10;

  /** Of the bandwidth: copies give way to clients, but come to an end. */
  private static final double BANDWIDTH_SHARE_MIN = 0.05;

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
    this(nodes, segments, policy, StatusAges.measured(nodes, seed), seed);
  }

  private LoadedCluster(int nodes, int segments, Policy policy, StatusAges ages, long seed) {
    InitialPlacement placement = new InitialPlacement(seed);
    for (int i = 0; i < nodes; i++) {
      placement.node(CORES, "z" + i % ZONES);
    }
    this.cluster = placement.cluster(segments, FILL);
    this.policy = policy;
    this.ages = ages;
    this.seed = seed;
  }

  /** An independent cluster with the same placement and steady load, to play one policy on. */
  public LoadedCluster copy() {
    LoadedCluster copy =
        new LoadedCluster(cluster.nodes().size(), cluster.segments().size(), policy, ages, seed);
    for (ModelSegment segment : cluster.segments()) {
      copy.cluster.adopt(segment.configuration);
      copy.cluster.segments().get(segment.number).setSteadyLoad(segment.minuteCores);
    }
    cluster.nodes().forEach(node -> copy.cluster.node(node.id).hasShed = node.hasShed);
    return copy;
  }

  /**
   * Runs for a while; once, after {@link #settle}.
   *
   * @param from the first second, a day or more
   * @param sheds whether nodes move anything
   */
  public List<Period> play(int from, int to, Workload workload, boolean sheds) {
    BalanceRun run = new BalanceRun(cluster, policy, ages, conduct(workload.horizons()), seed);
    IntConsumer events =
        second -> {
          if (second % STEP_SECONDS == 0) {
            step(workload, run.traffic(), second);
          }
          if ((second + 1) % PERIOD_SECONDS == 0) {
            end(second + 1, run.traffic().ledger(), workload.horizons());
          }
        };
    if (sheds) {
      run.run(from, to, events);
    } else {
      IntStream.range(from, to).forEach(events);
    }
    return List.copyOf(periods);
  }

  private static Conduct conduct(List<Duration> horizons) {
    return new Conduct(
        DECISION_SECONDS, BANDWIDTH_SHARE_MIN, horizons, STEP_SECONDS, PERIOD_SECONDS);
  }

  /** Balances the cluster for the mean load of the day before a second. */
  public void settle(int from, Workload workload) {
    for (ModelSegment segment : cluster.segments()) {
      double sum = 0;
      for (int second = from - DAY_SECONDS; second < from; second += PERIOD_SECONDS) {
        sum += workload.cores(segment.number, second);
      }
      segment.setSteadyLoad(sum * PERIOD_SECONDS / DAY_SECONDS);
    }
    StartingPlacement.level(cluster);
  }

  private void step(Workload workload, Traffic traffic, int second) {
    if (second % 60 == 0 && !workload.horizons().isEmpty()) {
      workload.begin(second);
      for (ModelSegment segment : cluster.segments()) {
        double lastMinute = workload.cores(segment.number, second - 30);
        segment.takeForecast(workload.forecast(segment.number), lastMinute);
      }
    }
    double[] asked = new double[cluster.nodes().size()];
    Arrays.setAll(asked, node -> traffic.copyCores(cluster.nodes().get(node).id, second));
    for (ModelSegment segment : cluster.segments()) {
      double cores = workload.cores(segment.number, second);
      for (NodeId member : segment.configuration.members()) {
        asked[ModelNode.indexOf(member)] += cores * segment.shareOf(member);
      }
      segment.measure(cores, STEP_SECONDS);
    }
    for (double cores : asked) {
      busiest = Math.max(busiest, cores / CORES);
      violationSeconds += cores > OVERLOADED * CORES ? STEP_SECONDS : 0;
    }
  }

  private void end(int second, Traffic.Ledger moved, List<Duration> horizons) {
    nodeHours += PERIOD_SECONDS / 3_600.0 * nodesWanted(horizons);
    periods.add(
        new Period(
            second, busiest, violationSeconds, moved.roles, moved.copies, moved.bytes, nodeHours));
    busiest = 0;
  }

  /** By what is expected: nodes of this model tell no upper bounds. */
  private int nodesWanted(List<Duration> horizons) {
    List<Told> told = cluster.nodes().stream().map(ModelNode::usage).toList();
    List<Duration> last = horizons.isEmpty() ? horizons : List.of(horizons.getLast());
    return ScalingAdvice.of(told, last, policy.nodeThreshold(), InitialPlacement.REPLICAS).wanted();
  }
}
