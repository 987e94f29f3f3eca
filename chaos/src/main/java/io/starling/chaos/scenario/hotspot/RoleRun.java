package io.starling.chaos.scenario.hotspot;

import io.starling.chaos.harness.arena.Placement;
import io.starling.chaos.harness.traffic.VersionedKeys;
import io.starling.chaos.scenario.hotspot.PhasePlayer.Timing;
import io.starling.node.admin.SegmentReport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The hot spots that passing primary roles can relieve: mostly reads, on segments that one of four
 * nodes leads. Each phase overloads another node.
 */
final class RoleRun {
  static final int NODES = 4;
  static final double CORES = 1.4;
  static final double OVERLOAD = 1.25;

  private static final int HOT_SEGMENTS = 18;
  private static final int WRITE_PERCENT = 10;
  private static final int WARM_UP_SECONDS = 30;
  private static final int REACTING_SECONDS = 25;
  private static final int FORESEEN_SECONDS = 20;
  private static final int ANNOUNCED_LEAD_SECONDS = 15;

  /** A node fits three segments a second, so a round over its 192 copies takes 64 s. */
  private static final int LEARNED_LEAD_SECONDS = 75;

  private final HotSpotCluster cluster;

  RoleRun(HotSpotCluster cluster) {
    this.cluster = cluster;
  }

  ClusterReport run(Set<Phase> chosen) throws IOException, InterruptedException {
    cluster.prepare(WRITE_PERCENT, WARM_UP_SECONDS);
    Placement initial = cluster.placement();
    List<String> nodes =
        initial.segments().stream().map(SegmentReport::primary).distinct().toList();
    List<SegmentReport> control = initial.ledBy(nodes.getFirst(), HOT_SEGMENTS, initial);
    Controls controls =
        Controls.play(
            cluster,
            new Controls.Plan("", control, initial.segments(), WRITE_PERCENT, Controls.SECONDS));
    HotSpotRates rates = controls.rates();
    List<PhaseReport> phases = new ArrayList<>();
    try (PhasePlayer player = new PhasePlayer(cluster, rates)) {
      List<Phase> withMoves = List.of(Phase.REACTING, Phase.ANNOUNCED, Phase.LEARNED);
      for (Phase phase : withMoves.stream().filter(chosen::contains).toList()) {
        String node = nodes.get(1 + withMoves.indexOf(phase));
        List<SegmentReport> segments = cluster.placement().ledBy(node, HOT_SEGMENTS, initial);
        phases.add(player.play(phase.toString(), segments, timing(phase, segments, rates)));
      }
    }
    int lost = cluster.countLost();
    VersionedKeys keys = cluster.client().keys();
    return new ClusterReport(
        NODES,
        cluster.quotaCores(),
        control.size(),
        rates,
        controls.even(),
        controls.off(),
        phases,
        keys.acknowledgedWrites(),
        lost);
  }

  private Timing timing(Phase phase, List<SegmentReport> segments, HotSpotRates rates) {
    double factor = rates.factorOf(Placement.slots(segments).cardinality());
    return switch (phase) {
      case ANNOUNCED ->
          new Timing(
              ANNOUNCED_LEAD_SECONDS,
              FORESEEN_SECONDS,
              cluster.events(segments, factor, FORESEEN_SECONDS));
      case LEARNED ->
          new Timing(
              Math.max(LEARNED_LEAD_SECONDS, cluster.secondsUntilForecasts()),
              FORESEEN_SECONDS,
              cluster.history(segments, rates));
      case OFF, REACTING, COPYING, COPYING_ANNOUNCED, COPYING_LEARNED ->
          Timing.unannounced(REACTING_SECONDS);
    };
  }
}
