package io.starling.chaos.scenario.hotspot;

import io.starling.chaos.harness.arena.Placement;
import io.starling.chaos.harness.traffic.ClosedLoop;
import io.starling.chaos.harness.traffic.PipelinedClient;
import io.starling.chaos.harness.traffic.VersionedKeys;
import io.starling.chaos.scenario.hotspot.PhasePlayer.Timing;
import io.starling.node.admin.SegmentReport;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The hot spot that only copying relieves: mostly writes, on segments that the same three of five
 * nodes hold and lead in equal numbers.
 *
 * <p>Each foreseen phase has segments of its own. They get their data at the start and then no
 * heavy load, so that neither the controls nor an earlier phase shows in their history.
 */
final class CopyRun {
  static final int NODES = 5;

  /** Only three nodes use their whole quota, and the client has less to do than for reads. */
  static final double CORES = 1.75;

  /**
   * The capacity is measured with full batches, so reaching it is already slow. Five nodes serve
   * far less than 5/3 of it.
   */
  static final double OVERLOAD = 1.0;

  /** At the usual interval, wake-ups alone would take the two further nodes' share of the CPU. */
  static final Duration INTERVAL = Duration.ofMillis(25);

  private static final int WRITE_PERCENT = 90;
  private static final int SEGMENTS_PER_MEMBER = 7;

  /** Until the compilers are done, the measured capacity is far too low. */
  private static final int WARM_UP_SECONDS = 40;

  private static final int SECONDS = 60;
  private static final int FORESEEN_SECONDS = 30;

  /** Before a foreseen phase, so that the nodes have measured the load that precedes it. */
  private static final int REST_SECONDS = 10;

  private static final int BULK_VALUE_BYTES = 2_000;

  private final HotSpotCluster cluster;
  private final Settings settings;

  /**
   * What the command line chooses.
   *
   * @param segmentMegabytes the data that each hot segment gets in addition to the requested keys
   * @param leadSeconds from the warning of a foreseen hot spot to its start
   * @param longControl whether the control with moves off lasts as long as {@link Phase#COPYING}
   */
  record Settings(int segmentMegabytes, int leadSeconds, boolean longControl) {}

  private record HotSpot(Phase phase, List<SegmentReport> segments) {
    int slots() {
      return Placement.slots(segments).cardinality();
    }
  }

  CopyRun(HotSpotCluster cluster, Settings settings) {
    this.cluster = cluster;
    this.settings = settings;
  }

  /**
   * Plays the first phase, and the following ones until one's segments have moved beforehand.
   *
   * @param phases in their natural order
   */
  ClusterReport run(List<Phase> phases) throws IOException, InterruptedException {
    cluster.prepare(WRITE_PERCENT, WARM_UP_SECONDS);
    Placement initial = cluster.placement();
    List<Phase> foreseen = phases.stream().filter(phase -> phase != Phase.COPYING).toList();
    List<List<SegmentReport>> sets = initial.sharedEvenly(1 + foreseen.size(), SEGMENTS_PER_MEMBER);
    List<SegmentReport> control = sets.getFirst();
    // The phase without a warning is not among the foreseen, and gets the segments of the control.
    List<HotSpot> hotSpots =
        phases.stream()
            .map(phase -> new HotSpot(phase, sets.get(1 + foreseen.indexOf(phase))))
            .toList();
    List<SegmentReport> stored =
        hotSpots.stream().flatMap(each -> each.segments().stream()).toList();
    cluster
        .progress()
        .printf(
            "Storing %d MB in each of %d segments.%n", settings.segmentMegabytes(), stored.size());
    try (PipelinedClient bulk = new PipelinedClient(cluster.nodes().seed(), bulkKeys(stored))) {
      ClosedLoop.fill(bulk);
      Controls controls =
          playControls(
              control, initial.without(sets.stream().skip(1).flatMap(List::stream).toList()));
      List<PhaseReport> played = play(hotSpots, controls.rates());
      int lost = cluster.countLost() + ClosedLoop.countLost(bulk);
      long writes = cluster.client().keys().acknowledgedWrites() + bulk.keys().acknowledgedWrites();
      return new ClusterReport(
          NODES,
          cluster.quotaCores(),
          control.size(),
          controls.rates(),
          controls.even(),
          controls.off(),
          played,
          writes,
          lost);
    }
  }

  private Controls playControls(List<SegmentReport> segments, Placement usable)
      throws IOException, InterruptedException {
    // On all keys the same rate would cost far more, since writes are batched by segment.
    List<SegmentReport> spread = usable.spreadOverAllNodes(segments.size());
    // Otherwise only the nodes of the hot spot would have compiled the code for large batches.
    int _ = cluster.overload(spread, WRITE_PERCENT, WARM_UP_SECONDS);
    int offSeconds = settings.longControl() ? SECONDS : Controls.SECONDS;
    return Controls.play(
        cluster,
        new Controls.Plan(Phase.COPYING + "-", segments, spread, WRITE_PERCENT, offSeconds));
  }

  private List<PhaseReport> play(List<HotSpot> hotSpots, HotSpotRates rates)
      throws IOException, InterruptedException {
    List<PhaseReport> played = new ArrayList<>();
    try (PhasePlayer player = new PhasePlayer(cluster, rates)) {
      for (HotSpot hotSpot : hotSpots) {
        if (hotSpot.phase() == Phase.COPYING_ANNOUNCED) {
          player.add(rates.furtherForEvent(hotSpot.slots()), hotSpot.segments());
        }
        if (hotSpot.phase() != Phase.COPYING) {
          player.rest(REST_SECONDS);
        }
        if (!played.isEmpty() && !cluster.placement().segments().containsAll(hotSpot.segments())) {
          cluster
              .progress()
              .printf("%s needs a new cluster: its segments have moved.%n", hotSpot.phase());
          break;
        }
        played.add(
            player.play(hotSpot.phase().toString(), hotSpot.segments(), timing(hotSpot, rates)));
      }
    }
    return played;
  }

  private Timing timing(HotSpot hotSpot, HotSpotRates rates) {
    double factor = rates.factorOf(hotSpot.slots(), rates.furtherForEvent(hotSpot.slots()));
    return switch (hotSpot.phase()) {
      case COPYING_ANNOUNCED ->
          new Timing(
              settings.leadSeconds(),
              FORESEEN_SECONDS,
              cluster.events(hotSpot.segments(), factor, FORESEEN_SECONDS));
      case COPYING_LEARNED ->
          new Timing(
              cluster.secondsUntilForecasts() + settings.leadSeconds(),
              FORESEEN_SECONDS,
              cluster.history(hotSpot.segments(), rates));
      case OFF, REACTING, ANNOUNCED, LEARNED, COPYING -> Timing.unannounced(SECONDS);
    };
  }

  /** Their numbers follow those of the requested keys. */
  private VersionedKeys bulkKeys(List<SegmentReport> segments) {
    BitSet slots = Placement.slots(segments);
    return new VersionedKeys(
        IntStream.range(cluster.client().keys().count(), Integer.MAX_VALUE)
            .filter(number -> slots.get(VersionedKeys.slotOfNumber(number)))
            .limit(1_000_000L * settings.segmentMegabytes() * segments.size() / BULK_VALUE_BYTES),
        BULK_VALUE_BYTES);
  }
}
