package io.starling.chaos.evaluation.policies;

import io.starling.chaos.evaluation.balance.Goal;
import io.starling.chaos.evaluation.balance.LoadedCluster.Period;
import java.util.List;

/**
 * What came of each way to decide. The names are those of the JSON.
 *
 * @param held whether all goals were reached
 * @param utilisation that all nodes would have at the peak if load were even
 */
record PolicyReport(
    boolean held,
    String load,
    long seed,
    int nodes,
    int segments,
    int days,
    double utilisation,
    List<Outcome> policies,
    List<Goal> goals) {

  /**
   * One way to decide.
   *
   * @param violationSeconds summed over nodes: seconds in which a node was asked for more than 80 %
   *     of what it can do
   * @param busiest highest utilisation of any node
   * @param moves roles passed and copies moved
   * @param nodeHours that it would have taken with as many nodes as the cluster asked for
   */
  record Outcome(
      DecisionKind policy,
      long violationSeconds,
      double busiest,
      int moves,
      int roles,
      int copies,
      double bytes,
      double nodeHours,
      List<Period> periods) {}
}
