package io.starling.chaos.scenario.hotspot;

import io.starling.chaos.harness.traffic.ClosedLoop;
import io.starling.chaos.harness.traffic.PipelinedClient;
import io.starling.chaos.harness.traffic.VersionedKeys;
import io.starling.node.admin.SegmentReport;
import java.io.IOException;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The hot spot that only copying relieves: mostly writes, on segments that the same three of five
 * nodes hold and lead in equal numbers.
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
  private static final int BULK_VALUE_BYTES = 2_000;

  private final HotSpotCluster cluster;
  private final int segmentMegabytes;

  /**
   * @param segmentMegabytes the data that each hot segment gets in addition to the requested keys
   */
  CopyRun(HotSpotCluster cluster, int segmentMegabytes) {
    this.cluster = cluster;
    this.segmentMegabytes = segmentMegabytes;
  }

  ClusterReport run() throws IOException, InterruptedException {
    cluster.prepare(WRITE_PERCENT, WARM_UP_SECONDS);
    List<SegmentReport> segments = cluster.placement().sharedEvenly(SEGMENTS_PER_MEMBER);
    cluster
        .progress()
        .printf("Storing %d MB in each of %d segments.%n", segmentMegabytes, segments.size());
    try (PipelinedClient bulk = new PipelinedClient(cluster.nodes().seed(), bulkKeys(segments))) {
      ClosedLoop.fill(bulk);
      // On all keys the same rate would cost far more, since writes are batched by segment.
      List<SegmentReport> spread = cluster.placement().spreadOverAllNodes(segments.size());
      // Otherwise only the nodes of the hot spot would have compiled the code for large batches.
      int unused = cluster.overload(spread, WRITE_PERCENT, WARM_UP_SECONDS);
      Controls controls =
          Controls.play(cluster, Phase.COPYING + "-", segments, spread, WRITE_PERCENT);
      HotSpotRates rates = controls.rates();
      PhaseReport copying;
      try (PhasePlayer player = new PhasePlayer(cluster, rates)) {
        copying =
            player.play(
                Phase.COPYING.toString(), segments, PhasePlayer.Timing.unannounced(SECONDS));
      }
      int lost = cluster.countLost() + ClosedLoop.countLost(bulk);
      long writes = cluster.client().keys().acknowledgedWrites() + bulk.keys().acknowledgedWrites();
      return new ClusterReport(
          NODES,
          cluster.quotaCores(),
          segments.size(),
          rates,
          controls.even(),
          controls.off(),
          List.of(copying),
          writes,
          lost);
    }
  }

  /** Their numbers follow those of the requested keys. */
  private VersionedKeys bulkKeys(List<SegmentReport> segments) {
    BitSet slots = Placement.slots(segments);
    return new VersionedKeys(
        IntStream.range(cluster.client().keys().count(), Integer.MAX_VALUE)
            .filter(number -> slots.get(VersionedKeys.slotOfNumber(number)))
            .limit(1_000_000L * segmentMegabytes * segments.size() / BULK_VALUE_BYTES),
        BULK_VALUE_BYTES);
  }
}
