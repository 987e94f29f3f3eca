package io.starling.node.loop;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.node.chains.ChainSampler;
import io.starling.node.chains.ChainSummary;
import io.starling.node.forwarding.RequestDispatcher;
import io.starling.node.load.EvaluationTimer;
import io.starling.node.load.LoopMeasure;
import io.starling.node.load.LoopMeasure.Change;
import io.starling.node.load.SegmentMeasure;
import io.starling.node.platform.RunQueueTime;
import io.starling.node.replication.Replica;
import io.starling.node.replication.protocol.Now;
import io.starling.node.shard.Shard;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Measures a loop, in its thread: what its segments were asked, and whether it keeps up. */
final class LoopMeter {
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  private final InstantSource clock;
  private final EvaluationTimer evaluations;
  private final LateTicks lateTicks;
  private final ChainSampler chains;
  private final BacklogDetector backlog = new BacklogDetector();
  private final QueueDetector queue;
  private final BacklogDetector queueing = new BacklogDetector();
  private final DropDetector drop = new DropDetector();
  private final RunQueueTime runQueue = new RunQueueTime();
  private final long tickNanos;
  private final Period second;
  private ChainSummary chainSummary = ChainSummary.NONE;
  private long tickedAtNanos;
  private final AtomicLong lateSinceTaken = new AtomicLong();
  private long lateNanos;
  private long pacedNanos;
  private long queuedNanos;
  private Change change = Change.NONE;
  private volatile LoopMeasure measure;

  /**
   * @param loop its number
   * @param chains what the clients of the loop use together
   * @param tickNanos time between two ticks of a loop that keeps up
   */
  LoopMeter(
      int loop,
      ChainSampler chains,
      EvaluationTimer evaluations,
      long tickNanos,
      long nowNanos,
      InstantSource clock) {
    this.clock = clock;
    this.evaluations = evaluations;
    this.chains = chains;
    this.lateTicks = new LateTicks(loop);
    this.queue = new QueueDetector();
    this.tickNanos = tickNanos;
    this.second = new Period(1_000, nowNanos);
    this.tickedAtNanos = nowNanos;
    this.measure =
        new LoopMeasure(
            nowNanos,
            0,
            0,
            0,
            0,
            List.of(),
            List.of(),
            ChainSummary.NONE,
            Collections.emptySortedMap());
  }

  /**
   * Records a tick, and returns how many nanoseconds late it is.
   *
   * @param pacing whether requests wait because the loop has used up its work budget
   */
  long ticked(long nowNanos, boolean pacing) {
    pacedNanos += pacing ? Math.max(0, nowNanos - tickedAtNanos) : 0;

    long late = nowNanos - tickedAtNanos - tickNanos;
    queue.tick(nowNanos - tickedAtNanos, late, pacing);
    queuedNanos += queue.clientsWait() ? Math.max(0, nowNanos - tickedAtNanos) : 0;
    lateTicks.ticked(late, processorNanos());
    lateNanos = Math.max(lateNanos, late);
    lateSinceTaken.accumulateAndGet(late, Math::max);
    tickedAtNanos = nowNanos;
    return late;
  }

  QueueDetector queue() {
    return queue;
  }

  /** The next tick is not late before so much time has passed. */
  void sleeps(long nanos) {
    tickedAtNanos += nanos - tickNanos;
  }

  /** Returns whether a backlog has begun or the load has jumped; five times a second. */
  boolean findsChange(Shard shard, long nowNanos) {
    ageSamples(shard, nowNanos);
    backlog.sample(nowNanos, processorNanos() + runQueue.read(), pacedNanos);
    queue.setDistance(shard.distanceNanos());
    queueing.sample(nowNanos, queuedNanos, 0);
    long requests = 0;
    for (Replica replica : shard.replicas()) {
      requests += replica.demand().requests();
    }
    boolean dropped = drop.sample(nowNanos, requests);
    if (backlog.isBacklogged() || queueing.isBacklogged()) {
      // If it serves less, it has been stalled.
      return !measure.backlogged() && (backlog.isBacklogged() || !measure.queued());
    }
    change = backlog.hasRisen() ? Change.RISE : (dropped ? Change.DROP : Change.NONE);
    return change != Change.NONE;
  }

  /** Once a second, however often measures are taken. */
  private void ageSamples(Shard shard, long nowNanos) {
    if (second.take(nowNanos)) {
      shard.hotKeys().letSecondPass();
      chainSummary = chains.endSecond();
    }
  }

  /**
   * Takes a measure.
   *
   * @param urgent is run if the balancer should have it at once
   */
  void take(Shard shard, RequestDispatcher dispatcher, Now now, Runnable urgent) {
    LoopMeasure before = measure;
    ageSamples(shard, now.monotonicNanos());
    int last = shard.replicas().stream().mapToInt(Replica::segment).max().orElse(-1);
    int[] waiting = dispatcher.outstandingBySegment(last + 1);
    List<SegmentMeasure> segments = new ArrayList<>();
    for (Replica replica : shard.replicas()) {
      SegmentCopy copy = replica.copy();
      if (copy != null) {
        segments.add(
            new SegmentMeasure(
                replica.segment(),
                replica.isPrimary(),
                copy.keyCount(),
                copy.usedBytes(),
                replica.demand().commitNanos(),
                waiting[replica.segment()],
                shard.hotKeys().keyShares(replica.segment()),
                replica
                    .demand()
                    .count()
                    .withEvaluatedNanos(evaluations.evaluatedNanos(replica.segment()))));
      }
    }
    measure =
        new LoopMeasure(
            now.monotonicNanos(),
            clock.millis(),
            processorNanos(),
            lateNanos,
            dispatcher.outstanding(),
            segments,
            shard.hotKeys().hottest(),
            chainSummary,
            shard.roundTripNanos(),
            evaluations.coordinatedNanos(),
            pacedNanos,
            backlog.isBacklogged(),
            queueing.isBacklogged(),
            change);
    change = Change.NONE;
    lateNanos = 0;
    if (measure.isUrgentAfter(before)) {
      urgent.run();
    }
  }

  /** How late a tick was at most since the last call; for one other thread. */
  long takeLateNanos() {
    return lateSinceTaken.getAndSet(0);
  }

  /** The CPU time of the calling thread; 0 if it is unknown. */
  static long processorNanos() {
    return THREADS.isCurrentThreadCpuTimeSupported()
        ? Math.max(0, THREADS.getCurrentThreadCpuTime())
        : 0;
  }

  /** The last measure that was taken; for any thread. */
  LoopMeasure last() {
    return measure;
  }
}
