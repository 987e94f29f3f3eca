package io.starling.node.control.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.forecast.shed.PastMoves;
import io.starling.forecast.shed.Policy;
import io.starling.forecast.shed.Strategy;
import io.starling.node.control.clients.ClientBalancer.Client;
import io.starling.node.control.clients.ClientBalancer.Step;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class ClientBalancerTest {

  private static final long SECOND = 1_000_000_000;

  /** Of one core, for taking a request from its client and for executing it. */
  private static final double COST = 1e-5;

  /** Three nodes with one core each, which execute equal shares of all requests. */
  private static final class Cluster {
    final double[] rates;
    final int[] nodeOf;
    final List<ClientBalancer> balancers =
        IntStream.range(0, 3)
            .mapToObj(n -> new ClientBalancer(id(n), Policy.of(Strategy.BALANCED)))
            .toList();
    final List<Integer> movedAtSeconds = new ArrayList<>();
    final int[] moves;
    double otherWork;
    boolean clientsFollow = true;

    Cluster(double... rates) {
      this.rates = rates;
      this.nodeOf = new int[rates.length];
      this.moves = new int[rates.length];
    }

    int[] clientsOf(int node) {
      return IntStream.range(0, rates.length).filter(i -> nodeOf[i] == node).toArray();
    }

    double rateOf(int node) {
      return Arrays.stream(clientsOf(node)).mapToDouble(i -> rates[i]).sum();
    }

    double served() {
      return Arrays.stream(rates).sum() / 3;
    }

    List<ClientLoad> loads() {
      return IntStream.range(0, 3)
          .mapToObj(n ->
              new ClientLoad(
                  id(n),
                  1,
                  Math.min(1, COST * (rateOf(n) + served()) + (n == 0 ? 0 : otherWork)),
                  rateOf(n)))
          .toList();
    }

    void run(int seconds) {
      for (int second = 0; second < seconds; second++) {
        List<ClientLoad> reported = loads();
        for (int node = 0; node < 3; node++) {
          if (balancers.get(node).observe(reported, second * SECOND) == Step.DECIDE) {
            decide(node, reported, second);
          }
        }
      }
    }

    private void decide(int node, List<ClientLoad> reported, int second) {
      int[] own = clientsOf(node);
      List<Client> clients =
          Arrays.stream(own)
              .mapToObj(i -> new Client(rates[i] / rateOf(node), PastMoves.NONE))
              .toList();
      SortedMap<Integer, NodeId> targets =
          balancers.get(node).decide(reported, clients, served(), second * SECOND, second * 1000L);
      if (!targets.isEmpty()) {
        movedAtSeconds.add(second);
      }
      if (clientsFollow) {
        targets.forEach((index, to) -> {
          nodeOf[own[index]] = (int) to.high();
          moves[own[index]]++;
        });
      }
    }

    List<Integer> counts() {
      return IntStream.range(0, 3).mapToObj(n -> clientsOf(n).length).toList();
    }
  }

  private static NodeId id(int number) {
    return new NodeId(number, (number + 1) * 0x9e3779b97f4a7c15L);
  }

  private static Cluster ofSix(double rate) {
    return new Cluster(rate, rate, rate, rate, rate, rate);
  }

  @Test
  void sixClientsThatOverloadOneNodeSpreadOverThreeInOneStep() {
    Cluster cluster = ofSix(11_000);
    cluster.run(3_600);
    assertEquals(List.of(2, 2, 2), cluster.counts());
    assertEquals(List.of(5), cluster.movedAtSeconds);
  }

  @Test
  void clientsStayOnANodeBelowItsThreshold() {
    Cluster cluster = ofSix(9_000);
    cluster.run(600);
    assertEquals(List.of(), cluster.movedAtSeconds);
  }

  @Test
  void clientsStayIfNoNodeHasRoom() {
    Cluster cluster = ofSix(11_000);
    cluster.otherWork = 0.55;
    cluster.run(600);
    assertEquals(List.of(), cluster.movedAtSeconds);
  }

  @Test
  void aClientThatWouldTakeTheOverloadAlongStays() {
    Cluster cluster = new Cluster(70_000, 100);
    cluster.run(600);
    assertEquals(List.of(), cluster.movedAtSeconds);
  }

  @Test
  void clientsThatDoNotFollowAreAskedEverMoreRarely() {
    Cluster cluster = ofSix(11_000);
    cluster.clientsFollow = false;
    cluster.run(600);
    assertEquals(List.of(5, 25, 60, 125, 250, 495), cluster.movedAtSeconds);
  }

  @Property(tries = 200)
  void steadyClientsComeToRestAndNoneMovesMoreThanTwice(@ForAll long seed) {
    Random random = new Random(seed);
    int count = 2 + random.nextInt(20);
    Cluster cluster = new Cluster(random.doubles(count, 0, 220_000.0 / count).toArray());
    Arrays.setAll(cluster.nodeOf, i -> Math.max(0, random.nextInt(6) - 3));
    cluster.run(900);
    assertTrue(
        cluster.movedAtSeconds.stream().allMatch(second -> second < 300),
        cluster.movedAtSeconds::toString);
    assertTrue(Arrays.stream(cluster.moves).allMatch(times -> times <= 2));
  }

  @Test
  void aFullNodeIsRelievedByNodesJustBelowTheThreshold() {
    Cluster cluster = ofSix(14_000);
    cluster.otherWork = 0.44;
    cluster.run(600);
    assertEquals(List.of(4, 1, 1), cluster.counts());
  }
}
