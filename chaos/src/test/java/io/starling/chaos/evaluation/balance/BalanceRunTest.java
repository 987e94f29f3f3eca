package io.starling.chaos.evaluation.balance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.shed.Placement;
import io.starling.forecast.shed.Policy;
import io.starling.forecast.shed.Strategy;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.control.balance.Balancer;
import io.starling.node.control.balance.DecisionLog;
import io.starling.storage.id.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The simulated cluster moves what the nodes' balancers decide, and nothing else. */
class BalanceRunTest {
  private final Cluster cluster =
      new InitialPlacement(1).nodes(6, 3).cluster(Popularity.manyKeys(64, 3, 1));
  private final BalanceRun run =
      new BalanceRun(
          cluster, Policy.of(Strategy.BALANCED), StatusAges.measured(6, 1), Conduct.reactive(5), 1);
  private final List<Balancer> balancers =
      cluster.nodes().stream().map(node -> run.driver(node.id).balancer).toList();

  @Test
  void nothingMovesUntilTheBalancersAreResumed() {
    balancers.forEach(balancer -> balancer.pause(true, 0));
    run.run(0, 300, second -> {});
    assertEquals(List.of(), moved());
    double before = cluster.imbalance();

    balancers.forEach(balancer -> balancer.pause(false, 300_000));
    run.run(300, 600, second -> {});
    assertTrue(cluster.imbalance() < before);
  }

  @Test
  void movesAreLoggedAndEvaluatedByTheBalancers() {
    run.run(0, 300, second -> {});

    List<Integer> decided =
        balancers.stream()
            .flatMap(balancer -> balancer.log().entries().stream())
            .map(DecisionLog.Entry::segment)
            .toList();
    assertFalse(moved().isEmpty());
    assertTrue(decided.containsAll(moved()));
    assertTrue(balancers.stream().anyMatch(balancer -> balancer.lessons().judged() > 0));
  }

  @Test
  void anOrderGivenToABalancerIsCarriedOut() {
    balancers.forEach(balancer -> balancer.pause(true, 0));
    Configuration from = cluster.configurations().get(7);
    NodeId backup = from.othersThan(from.primary()).getFirst();

    run.driver(from.primary())
        .balancer
        .order(from, new Placement<>(backup, from.members()), 0, 0, 0);
    run.run(0, 10, second -> {});

    assertEquals(List.of(7), moved());
    assertEquals(from.withPrimary(backup), cluster.configurations().get(7));
  }

  private List<Integer> moved() {
    return cluster.configurations().values().stream()
        .filter(known -> known.epoch() > 1)
        .map(Configuration::segment)
        .toList();
  }
}
