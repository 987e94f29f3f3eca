package io.starling.chaos.simulation.cluster;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.forecast.calendar.KnownEvent;
import io.starling.gossip.status.Resources;
import io.starling.node.chains.ChainSummary;
import io.starling.node.control.LoadSample;
import io.starling.node.control.forecast.Announcements;
import io.starling.node.events.MaintenanceWindow;
import io.starling.node.load.DemandCount;
import io.starling.node.load.KeyShares;
import io.starling.node.load.LoopMeasure;
import io.starling.node.load.MachineReading;
import io.starling.node.load.SegmentMeasure;
import io.starling.node.metrics.LatencyBuckets;
import io.starling.node.replication.Replica;
import io.starling.node.replication.protocol.Now;
import io.starling.node.shard.Shard;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;

/**
 * The load counters of a simulated node: real client requests plus a background load per segment.
 */
final class SimulatedLoad {
  /** Processor time of a read. */
  private static final double UNIT_NANOS = 20_000;

  private static final int READS_TO_A_WRITE = 4;
  private static final int REQUEST_BYTES = 50;
  private static final int LATENCY_SAMPLES = 1000;

  private final LoadCharacter character;
  private final Resources capacity;
  private final Machine machine;
  private final long[] latencyCounts = new long[LatencyBuckets.BOUNDED + 1];
  private final TreeMap<Integer, Constant> constant = new TreeMap<>();
  private long measuredAtNanos;
  private double processorNanos;
  private long networkBytes;

  /** What a segment was asked here beside what clients asked. */
  private record Constant(double reads, double writes, double appends) {
    static final Constant NONE = new Constant(0, 0, 0);

    Constant asPrimary(double moreReads) {
      return new Constant(reads + moreReads, writes + moreReads / READS_TO_A_WRITE, appends);
    }

    Constant asBackup(double moreReads) {
      return new Constant(reads, writes, appends + moreReads / READS_TO_A_WRITE);
    }
  }

  SimulatedLoad(LoadCharacter character, Machine machine) {
    this.character = character;
    this.machine = machine;
    this.capacity = character.capacityOf(machine.index());
    this.measuredAtNanos = machine.now().monotonicNanos();
  }

  Announcements announcements() {
    return new Announcements() {
      @Override
      public List<KnownEvent> of(int segment) {
        return character.announced(segment);
      }

      @Override
      public List<MaintenanceWindow> maintenance(long fromMillis, long untilMillis) {
        return machine.maintenance().stream()
            .filter(each -> each.overlaps(fromMillis, untilMillis))
            .toList();
      }
    };
  }

  /** Client latency follows the disk, so that a move to a slow node is rolled back. */
  LoadSample sample(Shard shard, Now now) {
    int bucket = 0;
    while (bucket < LatencyBuckets.BOUNDED
        && LatencyBuckets.boundNanos(bucket) < machine.disk().latencyMaxNanos()) {
      bucket++;
    }
    latencyCounts[bucket] += LATENCY_SAMPLES;
    long nowNanos = now.monotonicNanos();
    double seconds = (nowNanos - measuredAtNanos) / 1e9;
    measuredAtNanos = nowNanos;
    double processorNanosBefore = processorNanos;
    processorNanos = 0;
    networkBytes = 0;
    long bytes = 0;
    List<SegmentMeasure> segments = new ArrayList<>();
    for (Replica replica : shard.replicas()) {
      SegmentCopy copy = replica.copy();
      if (copy != null) {
        bytes += copy.usedBytes();
      }
      double more = seconds * character.readsOf(replica.segment(), now.wallMillis());
      SegmentMeasure measure = measure(replica, copy == null ? 0 : copy.usedBytes(), more);
      if (copy != null) {
        segments.add(measure);
      }
    }
    boolean backlogged = processorNanos - processorNanosBefore > 1e9 * seconds * capacity.cpu();

    return new LoadSample(
        capacity,
        new MachineReading(nowNanos, (long) processorNanos, bytes, bytes, networkBytes),
        List.of(
            new LoopMeasure(
                nowNanos,
                now.wallMillis(),
                (long) processorNanos,
                0,
                0,
                segments,
                List.of(),
                ChainSummary.NONE,
                shard.roundTripNanos(),
                Collections.emptySortedMap(),
                0,
                backlogged,
                /* queued= */ false,
                LoopMeasure.Change.NONE)),
        latencyCounts.clone(),
        /* commands= */ 0);
  }

  private SegmentMeasure measure(Replica replica, long bytes, double more) {
    int segment = replica.segment();
    Constant before = constant.getOrDefault(segment, Constant.NONE);
    Constant now =
        replica.isPrimary()
            ? before.asPrimary(more)
            : replica.isMember() ? before.asBackup(more) : before;
    constant.put(segment, now);
    DemandCount count = plus(replica.demand().count(), now);
    processorNanos += UNIT_NANOS * (count.reads() + 2.0 * count.writes() + 1.2 * count.appends());
    networkBytes += count.bytesIn() + count.bytesOut();
    return new SegmentMeasure(segment, replica.isPrimary(), 0, bytes, 0, 0, KeyShares.NONE, count);
  }

  private static DemandCount plus(DemandCount count, Constant constant) {
    long reads = (long) constant.reads;
    long writes = (long) constant.writes;
    long appends = (long) constant.appends;
    return new DemandCount(
        count.reads() + reads,
        count.writes() + writes,
        count.appends() + appends,
        count.turnedAway(),
        count.bytesIn() + REQUEST_BYTES * (reads + writes + appends),
        count.bytesOut() + REQUEST_BYTES * reads,
        count.bytesWritten() + REQUEST_BYTES * (writes + appends));
  }
}
