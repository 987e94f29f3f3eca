package io.starling.node.control.progress;

import io.starling.gossip.status.MovePhase;
import io.starling.gossip.status.MoveStatus;
import io.starling.gossip.status.MovesReport;
import io.starling.gossip.status.PaceReport;
import io.starling.node.control.migration.MoveEvent;
import io.starling.node.control.migration.MoveEvent.Arrived;
import io.starling.node.control.migration.MoveEvent.Begun;
import io.starling.node.control.migration.MoveEvent.Refused;
import io.starling.node.control.migration.MoveEvent.TurnedAway;
import io.starling.node.control.migration.MoveEvent.Undone;
import io.starling.node.metrics.LatencyBuckets;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/** Counts the migrations that this node is the source of, for status and metrics. */
public final class MigrationTracker {
  private static final Comparator<MoveStatus> BY_INTEREST =
      Comparator.comparingInt(MigrationTracker::rank).thenComparingInt(MoveStatus::segment);

  private final ArrivalRates rates = new ArrivalRates();
  private final LatencyBuckets took = LatencyBuckets.ofSeconds();
  private final AtomicLong shippedBytes = new AtomicLong();
  private long done;
  private long undone;
  private volatile MovesReport report = MovesReport.NONE;
  private volatile List<MoveStatus> moves = List.of();
  private volatile SortedMap<MovePhase, Integer> phases =
      Collections.unmodifiableSortedMap(new TreeMap<>());

  /** What goes on comes first, then what waits, then what is over. */
  private static int rank(MoveStatus move) {
    return switch (move.phase()) {
      case LOADING, VERIFYING, RAMPING, SEALED, SWITCHING, UNDOING -> 0;
      case OFFERED -> 1;
      case PROBATION -> 2;
    };
  }

  /**
   * Takes note of all moves as they are now; some times a second.
   *
   * @param paused whether this node sheds nothing of its own accord
   */
  public void look(List<MoveStatus> all, boolean paused, long nowNanos) {
    List<MoveStatus> sorted = rates.measured(all, nowNanos).stream().sorted(BY_INTEREST).toList();
    TreeMap<MovePhase, Integer> counts = new TreeMap<>();
    sorted.forEach(move -> counts.merge(move.phase(), 1, Integer::sum));
    int onProbation = counts.getOrDefault(MovePhase.PROBATION, 0);
    phases = Collections.unmodifiableSortedMap(counts);
    moves = sorted;
    report =
        new MovesReport(
            sorted.stream().limit(MovesReport.FIRST_MAX).toList(),
            sorted.size() - onProbation,
            onProbation,
            done,
            undone,
            paused,
            report.pace());
  }

  /** Adds the pace to the report. */
  public void paced(PaceReport pace) {
    report = report.withPace(pace);
  }

  /** Takes note of what came of a move. */
  public void happened(MoveEvent event) {
    int copies = event.move().newcomers().size();
    switch (event) {
      case Arrived arrived -> {
        done += copies;
        took.record(arrived.tookNanos(), copies);
      }
      case Undone given -> undone += copies;
      case Begun begun -> {}
      case TurnedAway turned -> {}
      case Refused refused -> {}
    }
  }

  /** A learner has taken so many bytes of a stream; from any thread. */
  public void shipped(long bytes) {
    shippedBytes.addAndGet(bytes);
  }

  /** What this node tells of its moves; for any thread. */
  public MovesReport report() {
    return report;
  }

  /** All moves, what goes on first; for any thread. */
  public List<MoveStatus> moves() {
    return moves;
  }

  /** How many moves are in each phase in which there are any; for any thread. */
  public SortedMap<MovePhase, Integer> phases() {
    return phases;
  }

  /** Bytes of streams that learners took; for any thread. */
  public long shippedBytes() {
    return shippedBytes.get();
  }

  /** How long the moves took that came to their end. */
  public LatencyBuckets took() {
    return took;
  }
}
