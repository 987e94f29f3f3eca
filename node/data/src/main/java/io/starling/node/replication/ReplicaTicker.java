package io.starling.node.replication;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.node.eviction.EvictableSegment;
import io.starling.node.quota.SegmentSum;
import io.starling.storage.id.SegmentLayout;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Ticks the replicas of one loop, and then measures, evicts from and scrubs their copies. */
public final class ReplicaTicker {
  private final ReplicaContext context;
  private final TickSchedule schedule;
  private final Comparator<Replica> mostUrgentFirst;
  private final Scrub scrub;
  private final SegmentSum usedBytes = new SegmentSum();
  private final SegmentSum garbageBytes = new SegmentSum();
  private final SegmentSum reserveBytes = new SegmentSum();
  private final Map<Integer, EvictableSegment> evictableBySegment = new TreeMap<>();
  private List<EvictableSegment> evictable = List.of();
  private int layoutVersion;

  public ReplicaTicker(ReplicaContext context) {
    this.context = context;
    this.schedule = context.schedule();
    this.mostUrgentFirst =
        Comparator.comparing(Replica::isOpening)
            .thenComparingLong(replica -> replica.state().heat().operations(context.nanos()))
            .reversed();
    this.scrub = new Scrub(context.settings().audit(), context.nanos());
  }

  /**
   * Ticks the active replicas. If some wait for permits, those that are opening go first, the
   * hottest before the others. An exception in one replica is rethrown after all were ticked.
   *
   * @param replicas in the order of their segments; none is ever removed
   */
  public void tick(List<Replica> replicas, IntFunction<@Nullable Replica> bySegment) {
    context.moveBudget().tick(context.nanos());
    if (context.peers().takeNewlyReachable(context.nanos())) {
      schedule.wakeAll();
    }
    wakeForNewLayout(replicas);
    List<Replica> due = schedule.due(bySegment, context.nanos());
    boolean someWait = context.permits().beginRound();
    if (someWait) {
      due.sort(mostUrgentFirst);
    }
    try {
      ReplicaContext.forEachDespiteErrors(due, Replica::tick);
    } finally {
      context.permits().endRound();
      context.loadTurns().endRound();
      finishTick(replicas, bySegment);
    }
  }

  /** A primary must notice if it lacks a transfer that has committed. */
  private void wakeForNewLayout(List<Replica> replicas) {
    SegmentLayout layout = context.output().commandServices().layouts().get();
    if (layout.version() > layoutVersion) {
      replicas.stream()
          .filter(replica -> layout.generation(replica.segment()) > layoutVersion)
          .forEach(replica -> replica.state().wake());
      layoutVersion = layout.version();
    }
  }

  private void finishTick(List<Replica> replicas, IntFunction<@Nullable Replica> bySegment) {
    // Without a tick, only a write changes a copy.
    schedule.takeWritten(bySegment).forEach(this::measure);
    for (Replica replica : schedule.ticking(bySegment)) {
      measure(replica);
      reschedule(replica.segment(), replica);
    }
    context.quota().measured(usedBytes.total(), reserveBytes.total());
    context.quota().garbageMeasured(garbageBytes.total());
    context.handovers().outOf(replicas.size());
    context.eviction().tick(evictable(replicas), context.nanos());
    scrub.tick(replicas, context.nanos());
  }

  private void measure(Replica replica) {
    int segment = replica.segment();
    SegmentCopy copy = replica.copy();
    boolean member = replica.isMember();
    usedBytes.set(segment, copy != null && member ? dataBytes(copy) : 0);
    garbageBytes.set(segment, copy != null && member ? copy.census().garbageBytes() : 0);
    reserveBytes.set(segment, copy != null && !member ? copy.usedBytes() : 0);
  }

  /**
   * Neither deletion nor eviction could free the layout, of which every segment may have a copy.
   */
  private static long dataBytes(SegmentCopy copy) {
    SegmentLayout layout = copy.census().databases().layout();
    return copy.usedBytes() - (layout == null ? 0 : layout.state().getSerializedSize());
  }

  private void reschedule(int segment, Replica replica) {
    schedule.ticked(segment, replica.isSteady(), replica.isPrimary(), replica.isMember());
    if (replica.role() instanceof Leader leader && replica.copy() != null) {
      schedule.setTimer(segment, leader.nextTimerNanos());
    }
    if (!schedule.takeInput(segment) && !replica.hasWork()) {
      schedule.quiesce(segment);
    }
  }

  /**
   * Eviction remembers segments between ticks, so each keeps its instance when others are added.
   */
  private List<EvictableSegment> evictable(List<Replica> replicas) {
    if (evictable.size() != replicas.size()) {
      for (Replica replica : replicas) {
        evictableBySegment.computeIfAbsent(
            replica.segment(), _ -> new EvictableReplica(replica, context.output()));
      }
      evictable = List.copyOf(evictableBySegment.values());
    }
    return evictable;
  }
}
