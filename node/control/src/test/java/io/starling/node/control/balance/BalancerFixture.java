package io.starling.node.control.balance;

import static io.starling.node.control.balance.World.id;

import io.starling.forecast.model.ShortTermModel.Prediction;
import io.starling.forecast.shed.Policy;
import io.starling.forecast.shed.Strategy;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.control.migration.MigrationRequest;
import io.starling.node.control.migration.MoveKind;
import io.starling.node.control.outlook.SegmentForecast;
import io.starling.node.load.NodeLoad;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Drives the balancer of node 1 second by second. */
abstract class BalancerFixture {
  final List<String> said = new ArrayList<>();
  final Balancer balancer;
  long nowMillis = 1_000_000;

  BalancerFixture() {
    this(Strategy.AGGRESSIVE);
  }

  BalancerFixture(Strategy strategy) {
    balancer =
        new Balancer(
            id(1),
            SpreadSettings.of(3),
            Policy.of(strategy),
            List.of(Duration.ofHours(1)),
            (to, message) -> said.add(to.low() + ": " + message));
  }

  void decide(World world) {
    nowMillis += 1000;
    BalancerInput around = world.around();
    estimate(world, around.own());
    balancer.decide(around, world.structural(), nowMillis * 1_000_000, nowMillis);
  }

  /** Gives the balancer the measurements, and the world's exact forecasts. */
  private void estimate(World world, NodeLoad own) {
    TreeMap<Integer, SegmentForecast> forecasts = new TreeMap<>();
    own.segments()
        .forEach(each ->
            forecasts.put(
                each.segment(),
                new SegmentForecast(
                    List.of(new Prediction(0, 1, world.forecastError)), each.ahead().getFirst())));
    balancer
        .outlook()
        .update(
            own.capacity().withDiskIo(world.diskIoCapacity.getOrDefault(id(1), 0.0)),
            own.segments(),
            forecasts::get,
            nowMillis * 1_000_000);
  }

  void decide(World world, int seconds) {
    for (int i = 0; i < seconds; i++) {
      decide(world);
    }
  }

  /** The segments that are to go elsewhere, and where. */
  SortedMap<Integer, MigrationRequest> pending(World world, MoveKind kind) {
    TreeMap<Integer, MigrationRequest> pending = new TreeMap<>(balancer.wanted(world.structural()));
    pending.values().removeIf(wanted -> wanted.kind() != kind);
    return pending;
  }

  /** Carries out what is wanted of a segment. */
  Configuration comesTrue(World world, int segment, MigrationRequest wanted) {
    Configuration former = world.configurations.get(segment);
    Configuration now =
        former.withMembers(wanted.placement().primary(), wanted.placement().members());
    world.configurations.put(segment, now);
    balancer.adopted(former, now, nowMillis * 1_000_000, nowMillis);
    return now;
  }

  static World three(int segments, double cores) {
    World world = new World(3);
    for (int segment = 0; segment < segments; segment++) {
      world.place(segment, 1, cores, 1 + segment % 3, 1, 2, 3);
    }
    return world;
  }
}
