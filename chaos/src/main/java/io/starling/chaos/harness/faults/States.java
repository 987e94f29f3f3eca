package io.starling.chaos.harness.faults;

import io.starling.chaos.harness.arena.Operator;
import io.starling.chaos.harness.process.ServerProcess;
import io.starling.chaos.harness.process.StarlingNode;
import io.starling.node.admin.NodeHealth;
import io.starling.node.admin.SegmentReport;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SplittableRandom;

/** How a cluster comes into a {@link State}, and what is left to do afterwards. */
final class States {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** More than are made at once: some are under way when something goes wrong. */
  private static final int MOVES = 24;

  /** Within which the fault comes: a lease runs out in it, and a copy is on its way. */
  private static final int MOMENT_MILLIS_MAX = 1_000;

  /** As long as it takes at least to fill a newcomer. */
  private static final int FILLING_MILLIS_MAX = 300;

  private States() {}

  static Undo silence(Scene scene) {
    scene.load().pause();
    return Undo.NOTHING;
  }

  /** Copies, not only roles: that takes a node which is no member yet. */
  static Undo moveSegments(Scene scene) throws IOException, InterruptedException {
    haveNewcomer(scene);
    Operator operator = scene.operator();
    SplittableRandom random = scene.random();
    SortedMap<String, ServerProcess> nodes = operator.byId();
    List<SegmentReport> segments = new ArrayList<>(operator.segments());
    Collections.shuffle(segments, random);
    int ordered = 0;
    for (SegmentReport segment : segments) {
      ServerProcess primary = nodes.get(segment.primary());
      List<String> outside = primary == null ? List.of() : beside(primary, segment, nodes);
      if (ordered < MOVES && primary != null && !outside.isEmpty()) {
        String to = outside.get(random.nextInt(outside.size()));
        ordered += isOrdered(operator, primary, segment.segment(), to) ? 1 : 0;
      }
    }
    if (ordered == 0
        && operator.nodes().stream().anyMatch(node -> node.health() == NodeHealth.AILING)) {
      throw new NoEffectException("the target node is degraded");
    }
    if (ordered == 0) {
      throw new IOException("no segment could be moved");
    }
    awaitMoment(scene);
    return Undo.NOTHING;
  }

  /** Who has no copy, and stands in the zone of the one that is moved: so none share a zone. */
  private static List<String> beside(
      ServerProcess primary, SegmentReport segment, SortedMap<String, ServerProcess> nodes) {
    String zone = StarlingNode.zone(primary.server());
    return nodes.entrySet().stream()
        .filter(node -> !segment.members().contains(node.getKey()))
        .filter(node -> StarlingNode.zone(node.getValue().server()).equals(zone))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** A node may refuse, for it moves segments of its own accord as well. */
  private static boolean isOrdered(
      Operator operator, ServerProcess primary, int segment, String to) {
    try {
      String _ =
          operator.tell(primary, "move", Map.of("segment", Integer.toString(segment), "to", to));
      return true;
    } catch (IOException refused) {
      return false;
    }
  }

  static void awaitMoves(Scene scene) throws IOException, InterruptedException {
    Operator operator = scene.operator();
    operator.await(
        "all moves have finished",
        TIMEOUT,
        () -> operator.nodes().stream().noneMatch(node -> node.load().moveTotals().underWay() > 0));
  }

  static Undo join(Scene scene) throws IOException, InterruptedException {
    if (isThere(scene)) {
      remove(scene);
    }
    scene.cluster().join(newcomer(scene), TIMEOUT);
    // It is there for a while before the others count on it, and only then it is filled.
    Operator operator = scene.operator();
    operator.await(
        "replicas are moving to the new node",
        TIMEOUT,
        () -> operator.nodes().stream().anyMatch(node -> node.load().moveTotals().underWay() > 0));
    Thread.sleep(scene.random().nextInt(FILLING_MILLIS_MAX));
    return Undo.NOTHING;
  }

  static Undo drain(Scene scene) throws IOException, InterruptedException {
    haveNewcomer(scene);
    scene.operator().persuade(newcomer(scene), "drain", Map.of(), TIMEOUT);
    awaitMoment(scene);
    return Undo.NOTHING;
  }

  /** There is a node more than the cluster began with, and it holds something. */
  private static void haveNewcomer(Scene scene) throws IOException, InterruptedException {
    ServerProcess newcomer = newcomer(scene);
    if (!isThere(scene)) {
      scene.cluster().join(newcomer, TIMEOUT);
    }
    Operator operator = scene.operator();
    operator.await(
        newcomer.server().name() + " holds replicas",
        TIMEOUT,
        () -> operator.self(newcomer).map(self -> self.copies() > 0).orElse(false));
    scene.cluster().awaitReady(TIMEOUT);
  }

  /** It is told once more: if it was wiped meanwhile, it is another node, which knows nothing. */
  static void remove(Scene scene) throws IOException, InterruptedException {
    Operator operator = scene.operator();
    ServerProcess newcomer = newcomer(scene);
    operator.persuade(newcomer, "drain", Map.of(), TIMEOUT);
    operator.await(
        newcomer.server().name() + " is empty",
        TIMEOUT,
        () -> operator.self(newcomer).map(self -> self.copies() == 0).orElse(false));
    scene.cluster().leave(newcomer, TIMEOUT);
    newcomer.wipe();
  }

  static Undo killAnother(Scene scene) throws InterruptedException {
    Undo revival = ProcessFaults.kill(scene.at(scene.others().getFirst()));
    awaitMoment(scene);
    return revival;
  }

  /** With {@code --upgrade-from} it comes back as the program that is tested. */
  static Undo restartAnother(Scene scene) throws IOException, InterruptedException {
    ProcessFaults.restart(scene.at(scene.others().getFirst())).run();
    awaitMoment(scene);
    return Undo.NOTHING;
  }

  private static void awaitMoment(Scene scene) throws InterruptedException {
    Thread.sleep(scene.random().nextInt(MOMENT_MILLIS_MAX));
  }

  private static ServerProcess newcomer(Scene scene) {
    return scene.cluster().processes().getLast();
  }

  private static boolean isThere(Scene scene) {
    return scene.cluster().members().contains(newcomer(scene));
  }
}
