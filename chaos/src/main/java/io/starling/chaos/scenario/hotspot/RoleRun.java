package io.starling.chaos.scenario.hotspot;

import io.starling.chaos.harness.traffic.VersionedKeys;
import io.starling.chaos.scenario.hotspot.PhasePlayer.Timing;
import io.starling.node.admin.SegmentReport;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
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

  /** A new node begins its first round after three minutes. */
  private static final Duration FIRST_FORECASTS = Duration.ofSeconds(180 + 64);

  private final HotSpotCluster cluster;
  private final long readyNanos = System.nanoTime();

  RoleRun(HotSpotCluster cluster) {
    this.cluster = cluster;
  }

  ClusterReport run(Set<Phase> chosen) throws IOException, InterruptedException {
    cluster.prepare(WRITE_PERCENT, WARM_UP_SECONDS);
    Placement initial = cluster.placement();
    List<String> nodes =
        initial.segments().stream().map(SegmentReport::primary).distinct().toList();
    List<SegmentReport> control = initial.ledBy(nodes.getFirst(), HOT_SEGMENTS, initial);
    Controls controls = Controls.play(cluster, "", control, initial.segments(), WRITE_PERCENT);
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
    int slots = Placement.slots(segments).cardinality();
    double factor = rates.factorOf(slots);
    return switch (phase) {
      case ANNOUNCED ->
          new Timing(
              ANNOUNCED_LEAD_SECONDS,
              FORESEEN_SECONDS,
              start ->
                  cluster.announce(segments, start, start.plusSeconds(FORESEEN_SECONDS), factor));
      case LEARNED ->
          new Timing(
              learnedLeadSeconds(),
              FORESEEN_SECONDS,
              start -> {
                HourlyJob job = new HourlyJob(start, rates.baseOf(slots) / segments.size(), factor);
                cluster.nodes().importHistory(job.log(segments, Instant.now()));
              });
      case OFF, REACTING, COPYING -> Timing.unannounced(REACTING_SECONDS);
    };
  }

  private int learnedLeadSeconds() {
    Duration left = FIRST_FORECASTS.minusNanos(System.nanoTime() - readyNanos);
    return (int) Math.max(LEARNED_LEAD_SECONDS, left.toSeconds());
  }
}
