package io.starling.chaos.harness.faults;

import io.starling.chaos.harness.arena.Operator;
import io.starling.chaos.harness.process.ServerProcess;
import io.starling.chaos.harness.process.StarlingNode;
import io.starling.node.admin.NodeReport;
import io.starling.node.admin.SegmentReport;
import io.starling.node.admin.StatusReport;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * What stands in one zone, and fails together. As each segment has most of its copies elsewhere,
 * that explains no longer waiting than a fail-over, however long the zone is gone.
 *
 * <p>What the rules promise (docs/design/control.md): when the grace time is over the other zones
 * have as many copies as there were; a zone that is back is filled at once, which brings copies
 * into all zones but for a few, and those are parted one by one.
 */
final class ZoneFaults {
  /** A node that was filled, or has refused a segment, is left alone for five minutes. */
  private static final Duration SPREADING_MAX = Duration.ofMinutes(10);

  /** Until nodes are missed, the grace time is over, and their copies are made anew. */
  private static final Duration REPLACING_MAX = Duration.ofMinutes(3);

  /** One segment in so many may share a zone when a node was filled. */
  private static final int CROWDED_MAX = 10;

  private ZoneFaults() {}

  /** Waits for what another zone may have left behind that was lost before. */
  static void awaitOthers(Scene scene) throws IOException, InterruptedException {
    List<ServerProcess> members = scene.cluster().members();
    String what = "segments have a majority without ";
    await(scene, members, what, SPREADING_MAX, ZoneFaults::spares);
  }

  /** All its nodes at once, until others have their copies; then they have to get some again. */
  static Undo lose(Scene scene) {
    String zone = zone(scene);
    List<ServerProcess> members = scene.cluster().members();
    List<ServerProcess> lost = members.stream().filter(node -> isIn(node, zone)).toList();
    List<ServerProcess> others = members.stream().filter(node -> !isIn(node, zone)).toList();
    lost.forEach(ServerProcess::strike);
    lost.forEach(ServerProcess::kill);
    return () -> {
      try {
        String what = "segments are fully replicated without ";
        await(scene, others, what, REPLACING_MAX, ZoneFaults::isReplaced);
      } finally {
        for (ServerProcess node : lost) {
          Scene.revive(node);
        }
      }
      String what = "segments have replicas again in ";
      await(scene, members, what, SPREADING_MAX, ZoneFaults::isFilled);
    };
  }

  /**
   * @param what in words, of the zone
   * @param state as each of the nodes is to see it, of the zone
   */
  private static void await(
      Scene scene,
      List<ServerProcess> nodes,
      String what,
      Duration timeout,
      BiPredicate<StatusReport, String> state)
      throws IOException, InterruptedException {
    Operator operator = scene.operator();
    String zone = zone(scene);
    operator.await(
        what + zone,
        timeout,
        () ->
            nodes.stream()
                .map(node -> operator.seenBy(node, /* withSegments= */ true))
                .allMatch(seen -> seen.filter(report -> state.test(report, zone)).isPresent()));
  }

  private static String zone(Scene scene) {
    return StarlingNode.zone(scene.node().server());
  }

  private static boolean isIn(ServerProcess node, String zone) {
    return StarlingNode.zone(node.server()).equals(zone);
  }

  /** Whether each segment has a majority outside of a zone. */
  static boolean spares(StatusReport seen, String zone) {
    List<String> inside =
        seen.nodes().stream().filter(node -> node.zone().equals(zone)).map(NodeReport::id).toList();
    return seen.segments().stream()
        .map(SegmentReport::members)
        .allMatch(all -> 2 * all.stream().filter(inside::contains).count() < all.size());
  }

  /** Whether a zone is missed, and others have all its copies, in as many zones as are left. */
  static boolean isReplaced(StatusReport seen, String zone) {
    return seen.nodes().stream().noneMatch(node -> node.zone().equals(zone))
        && seen.totals().underReplicated() == 0
        && seen.totals().crowded() == 0;
  }

  /** Whether a zone is there, and next to no segment lacks a copy in one of them. */
  static boolean isFilled(StatusReport seen, String zone) {
    return seen.nodes().stream().anyMatch(node -> node.zone().equals(zone))
        && CROWDED_MAX * seen.totals().crowded() < seen.totals().segments();
  }
}
