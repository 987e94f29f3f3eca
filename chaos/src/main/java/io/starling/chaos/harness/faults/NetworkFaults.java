package io.starling.chaos.harness.faults;

import static io.starling.chaos.harness.process.LinkCondition.CLEAR;
import static io.starling.chaos.harness.process.LinkCondition.CUT;

import io.starling.chaos.harness.process.IsolatedNetwork;
import io.starling.chaos.harness.process.LinkCondition;
import io.starling.chaos.harness.process.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiPredicate;

/** Nodes that cannot reach each other, or not as they should. Clients reach all of them. */
final class NetworkFaults {
  private static final Duration MOMENT = Duration.ofMillis(20);
  private static final int FLAP_MILLIS_MIN = 50;
  private static final int FLAP_MILLIS_MAX = 1_500;

  private NetworkFaults() {}

  static Undo isolate(Scene scene) {
    List<Integer> others =
        scene.others().stream().map(scene.cluster().processes()::indexOf).toList();
    IsolatedNetwork network = scene.network();
    long before = network.hits();
    network.isolate(island(scene.victim(), others, scene.random()));
    return untilFelt(scene, before, network::heal);
  }

  /**
   * The victim and some of the others, all in all at most half of the nodes: so copies of odd
   * number have a majority on one side.
   */
  static List<Integer> island(int victim, List<Integer> others, SplittableRandom random) {
    int companions = random.nextInt(Math.max(1, (others.size() + 1) / 2));
    List<Integer> island = new ArrayList<>(List.of(victim));
    island.addAll(others.subList(0, companions));
    return island;
  }

  static Undo oneWay(Scene scene) {
    boolean mute = scene.random().nextBoolean();
    return links(scene, CUT, (from, to) -> (mute ? from : to) == scene.victim());
  }

  /** The victim is the bridge; of the others, those with even numbers are one half. */
  static Undo bridge(Scene scene) {
    List<ServerProcess> others = scene.others();
    List<Integer> half =
        others.subList(0, others.size() / 2).stream()
            .map(scene.cluster().processes()::indexOf)
            .toList();
    return links(
        scene,
        CUT,
        (from, to) ->
            from != scene.victim()
                && to != scene.victim()
                && half.contains(from) != half.contains(to));
  }

  /** Of three nodes, two do not see each other. */
  static Undo ring(Scene scene) {
    int nodes = scene.cluster().members().size();
    if (nodes == 3) {
      return bridge(scene);
    }
    return links(
        scene,
        CUT,
        (from, to) -> {
          int apart = Math.floorMod(from - to, nodes);
          return apart != 1 && apart != nodes - 1;
        });
  }

  static Undo flap(Scene scene) {
    IsolatedNetwork network = scene.network();
    long before = network.hits();
    Undo end =
        Repetition.of(() -> {
          network.isolate(List.of(scene.victim()));
          Thread.sleep(scene.random().nextInt(FLAP_MILLIS_MIN, FLAP_MILLIS_MAX));
          network.heal();
          Thread.sleep(scene.random().nextInt(FLAP_MILLIS_MIN, FLAP_MILLIS_MAX));
        });
    return untilFelt(
        scene,
        before,
        () -> {
          end.run();
          network.heal();
        });
  }

  static Undo delay(Scene scene) {
    return everywhere(scene, CLEAR.withDelay(Duration.ofMillis(50), Duration.ofMillis(100)));
  }

  static Undo reorder(Scene scene) {
    return everywhere(scene, CLEAR.withDelay(MOMENT, MOMENT).withOvertaking(0.33));
  }

  static Undo lose(Scene scene) {
    return everywhere(scene, CLEAR.withLost(0.1));
  }

  static Undo duplicate(Scene scene) {
    return everywhere(scene, CLEAR.withDoubled(0.2));
  }

  static Undo corrupt(Scene scene) {
    return everywhere(scene, CLEAR.withDamaged(0.002));
  }

  static Undo trickle(Scene scene) {
    return links(
        scene,
        CLEAR.withBytesPerSecond(100_000),
        (from, to) -> from == scene.victim() || to == scene.victim());
  }

  static Undo storm(Scene scene) throws IOException, InterruptedException {
    Undo starving = ProcessFaults.starve(scene.at(scene.others().getFirst()));
    Undo losing = lose(scene);
    Undo dead = ProcessFaults.kill(scene);
    return () -> {
      dead.run();
      losing.run();
      starving.run();
    };
  }

  private static Undo everywhere(Scene scene, LinkCondition condition) {
    return links(scene, condition, (from, to) -> true);
  }

  private static Undo links(
      Scene scene, LinkCondition condition, BiPredicate<Integer, Integer> wanted) {
    IsolatedNetwork network = scene.network();
    long before = network.hits();
    int nodes = scene.cluster().processes().size();
    for (int from = 0; from < nodes; from++) {
      for (int to = 0; to < nodes; to++) {
        if (from != to && wanted.test(from, to)) {
          network.set(from, to, condition);
        }
      }
    }
    return untilFelt(scene, before, network::heal);
  }

  /**
   * Heals when a packet was hit at the earliest: those of an idle cluster are few.
   *
   * @param before what the network had counted before it became worse
   */
  private static Undo untilFelt(Scene scene, long before, Undo healing) {
    IsolatedNetwork network = scene.network();
    return Feeling.of(scene)
        .until(() -> network.hits() > before, healing, "had no packets affected");
  }
}
