package io.starling.node.control.balance;

import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.NodeStatus;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;

/**
 * Evaluates a move by comparing latency, loop lag, errors and load of its two nodes before and
 * after. A move is not blamed if loop lag also rose on its source or on the other nodes, or if the
 * demand on both its nodes rose. Other changes that the other nodes also report are discounted.
 *
 * <pre>
 * (completed) -> WARMING: reports still cover the switch
 * WARMING     -> WATCHED: each new report is a sample
 * WATCHED     -> over:    the medians decide; with too few samples there is no verdict
 * any         -> over:    the segment has a newer epoch
 * </pre>
 *
 * <p>One pause appears in several reports, so half of the samples must be clearly worse for a move
 * to fail.
 */
final class MoveEvaluator {
  private static final Duration WARM_UP = Duration.ofSeconds(6);
  private static final Duration LENGTH = Duration.ofSeconds(24);
  private static final int SAMPLES = 12;

  /** The median of this many nodes is enough to show a change in the whole cluster. */
  private static final int OTHERS_MAX = 64;

  /** So few must do when the time is over. */
  private static final int SAMPLES_MIN = 6;

  private static final double P99_TIMES = 3;
  private static final double P99_MILLIS_MIN = 20;
  private static final double LAG_TIMES = 4;
  private static final double LAG_MILLIS_MIN = 100;
  private static final double REFUSED_TIMES = 3;
  private static final double REFUSED_MIN = 1;

  /** Of a segment that takes less nothing is learned: other loads change by more. */
  private static final double CORES_MIN = 0.02;

  /**
   * Lag that doubles to above this on a node that gained no load has another cause than the move.
   */
  private static final double UNRELATED_LAG_MILLIS = 20;

  /** A move keeps the total load of its two nodes. A rise by this factor is new demand. */
  private static final double NEW_DEMAND_TIMES = 1.5;

  private final PerNode<ServiceBaseline> reported = new PerNode<>();
  private final TreeMap<Integer, Trial> running = new TreeMap<>();
  private final Lessons lessons = new Lessons();

  /**
   * What came of a move.
   *
   * @param latencyRise of p99 at the node that it was worse for, as a share of p99 before
   * @param hurt whether it should be undone
   * @param why how its nodes were before, and how they are
   */
  record Verdict(
      PendingDecision decision, Configuration now, double latencyRise, boolean hurt, String why) {}

  /**
   * A move that is watched.
   *
   * @param nodes that it is between
   * @param others how it was for the rest, in the middle, when it came true
   */
  private record Trial(
      PendingDecision decision,
      Configuration now,
      List<Watched> nodes,
      ServiceLevelSample others,
      long beganAtNanos) {}

  /**
   * One of the two nodes.
   *
   * @param cores that the move should bring to it
   */
  private record Watched(
      NodeId node, ServiceLevelSample before, double cores, List<ServiceLevelSample> samples) {
    /** Whether clients asked all the time. */
    boolean wasAsked() {
      int enough = samples.size() < SAMPLES ? SAMPLES_MIN : SAMPLES;
      return before.p99Millis() > 0
          && samples.stream().filter(sample -> sample.p99Millis() > 0).count() >= enough;
    }

    double latencyRise(ServiceLevelSample now) {
      return wasAsked() ? now.p99Millis() / before.p99Millis() - 1 : 0;
    }

    /**
     * Whether it is clearly worse off. The source has lost load, so the move can only have raised
     * its latency, through the requests that it forwards.
     *
     * @param anyway how it would be without the move
     */
    boolean isHurt(ServiceLevelSample anyway, ServiceLevelSample now, boolean target) {
      boolean overloaded =
          now.lagMillis() > Math.max(LAG_MILLIS_MIN, LAG_TIMES * anyway.lagMillis())
              || now.refused() > Math.max(REFUSED_MIN, REFUSED_TIMES * anyway.refused());
      return (target && overloaded)
          || (wasAsked()
              && now.p99Millis() > Math.max(P99_MILLIS_MIN, P99_TIMES * anyway.p99Millis()));
    }

    String text(ServiceLevelSample now) {
      String expected = cores == 0 ? "" : String.format(Locale.ROOT, " (%+.2f expected)", cores);
      return node + " had " + before.to(now) + expected;
    }
  }

  /** Whether a node reports too little lag and too few rejections for a rollback. */
  static boolean isHealthy(LoadReport report) {
    return report.loopLagMillis() <= LAG_MILLIS_MIN && report.turnedAwayPerSecond() <= REFUSED_MIN;
  }

  /** Takes what the nodes tell now; answers the verdicts that can be given. */
  List<Verdict> observe(List<NodeStatus> statuses, long nowNanos) {
    for (NodeStatus status : statuses) {

      ServiceBaseline known = reported.get(status.nodeId());
      if (known == null) {
        reported.put(status.nodeId(), new ServiceBaseline(status, nowNanos));
      } else {
        known.observe(status, nowNanos);
      }
    }
    reported.forgetAbsent(statuses);
    running.values().forEach(trial -> sample(trial, nowNanos));
    List<Verdict> verdicts = new ArrayList<>();
    running.values().removeIf(trial -> isOver(trial, verdicts, nowNanos));
    return verdicts;
  }

  private void sample(Trial trial, long nowNanos) {
    if (nowNanos - trial.beganAtNanos < WARM_UP.toNanos()) {
      return;
    }
    for (Watched watched : trial.nodes) {
      ServiceBaseline known = reported.get(watched.node);
      if (known != null && known.hasNews()) {
        watched.samples.add(known.latest());
      }
    }
  }

  /** A move has come true. */
  void begin(PendingDecision decision, NodeId source, Configuration now, long nowNanos) {
    List<Watched> nodes = new ArrayList<>();
    watch(source, -decision.correction().relieved().cpu(), nodes);
    watch(decision.target(), decision.correction().borne().cpu(), nodes);
    ServiceLevelSample others = others(nodes.stream().map(Watched::node).toList());
    running.put(now.segment(), new Trial(decision, now, nodes, others, nowNanos));
  }

  /** What the nodes feel that have no part in a move, in the middle; nothing if there are none. */
  private ServiceLevelSample others(List<NodeId> involved) {
    List<ServiceLevelSample> samples = new ArrayList<>();
    reported.forEach((node, known) -> {
      if (!involved.contains(node) && samples.size() < OTHERS_MAX) {
        samples.add(known.smoothed());
      }
    });
    return ServiceLevelSample.median(samples);
  }

  private void watch(NodeId node, double cores, List<Watched> nodes) {
    ServiceBaseline known = reported.get(node);
    if (known != null) {
      nodes.add(new Watched(node, known.baseline(), cores, new ArrayList<>()));
    }
  }

  /** A segment is in another epoch: what is felt from now on tells nothing of the move. */
  void adopted(Configuration now) {
    Trial trial = running.get(now.segment());
    if (trial != null && !trial.now.equals(now)) {
      running.remove(now.segment());
    }
  }

  private boolean isOver(Trial trial, List<Verdict> verdicts, long nowNanos) {
    boolean late = nowNanos - trial.beganAtNanos >= LENGTH.toNanos();
    int needed = late ? SAMPLES_MIN : SAMPLES;
    boolean enough = trial.nodes.stream().allMatch(watched -> watched.samples.size() >= needed);
    if (enough && !trial.nodes.isEmpty()) {
      verdicts.add(verdict(trial));
    }
    return enough || late;
  }

  private Verdict verdict(Trial trial) {
    ServiceLevelSample others = others(trial.nodes.stream().map(Watched::node).toList());
    double rise = 0;
    boolean hurt = false;
    boolean unrelatedLag = hasRisen(trial.others, others);
    double coresBefore = 0;
    double cores = 0;
    List<String> why = new ArrayList<>();
    for (Watched watched : trial.nodes) {
      ServiceLevelSample now = ServiceLevelSample.median(watched.samples);
      rise = Math.max(rise, watched.latencyRise(now));
      boolean target = watched.node.equals(trial.decision.target());
      hurt |= watched.isHurt(watched.before.risenAs(trial.others, others), now, target);
      unrelatedLag |= !target && hasRisen(watched.before, now);
      coresBefore += watched.before.cores();
      cores += now.cores();
      why.add(watched.text(now));
      if (watched.cores >= CORES_MIN) {
        lessons.took((now.cores() - watched.before.cores()) / watched.cores);
      }
    }
    if (unrelatedLag || cores > NEW_DEMAND_TIMES * coresBefore + CORES_MIN) {
      why.add(unrelatedLag ? "nodes that gained no load also lag" : "demand has risen since");
      hurt = false;
      // Leaves the learned cost of moves as it is.
      rise = lessons.latencyRise();
    }
    lessons.judged(hurt);
    return new Verdict(trial.decision, trial.now, rise, hurt, String.join("; ", why));
  }

  private static boolean hasRisen(ServiceLevelSample before, ServiceLevelSample now) {
    return now.lagMillis() > Math.max(UNRELATED_LAG_MILLIS, 2 * before.lagMillis());
  }

  /** What all verdicts together have taught. */
  Lessons lessons() {
    return lessons;
  }

  /** Moves that are being watched. */
  int count() {
    return running.size();
  }
}
