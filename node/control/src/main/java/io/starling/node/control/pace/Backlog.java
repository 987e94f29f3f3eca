package io.starling.node.control.pace;

import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.status.MoveStatus;
import io.starling.gossip.status.PaceReport;
import io.starling.node.control.migration.MigrationRequest;
import io.starling.node.control.migration.WantedCopy;
import io.starling.storage.id.NodeId;
import java.util.Comparator;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a primary still has to copy, and how long that will take. Work is the remaining bytes plus
 * the fixed charge for each copy, so that many small copies are not expected to end at once.
 */
final class Backlog {
  private static final double AVERAGE_SECONDS = 8;

  /** Moves take a moment to start, and say nothing about their rate until then. */
  private static final double OBSERVED_SECONDS_MIN = 2;

  private static final Comparator<Copy> ORDER =
      Comparator.comparingInt(Copy::segment).thenComparing(Copy::target);

  private record Copy(int segment, NodeId target) {}

  private TreeMap<Copy, Long> remaining = new TreeMap<>(ORDER);
  private double doneWork;
  private double observedSeconds;

  /**
   * @param seconds since the previous call
   */
  void observe(PaceView view, double seconds) {
    TreeMap<Copy, Long> next = new TreeMap<>(ORDER);
    view.copies()
        .forEach(copy ->
            next.put(new Copy(copy.from().segment(), copy.target()), copy.request().bytes()));
    for (MoveStatus move : view.progress()) {
      next.computeIfPresent(
          new Copy(move.segment(), move.to()),
          (copy, bytes) -> Math.max(0, bytes - move.bytesDone()));
    }
    if (remaining.isEmpty() || next.isEmpty()) {
      doneWork = 0;
      observedSeconds = 0;
    } else {
      double kept = AVERAGE_SECONDS / (AVERAGE_SECONDS + seconds);
      doneWork = kept * doneWork + workDone(next, view);
      observedSeconds = kept * observedSeconds + seconds;
    }
    remaining = next;
  }

  /** A copy that is no longer wanted is no progress, and one that starts again is a setback. */
  private double workDone(SortedMap<Copy, Long> next, PaceView view) {
    double work = 0;
    for (Map.Entry<Copy, Long> before : remaining.entrySet()) {
      Long now = next.get(before.getKey());
      Configuration configuration = view.configurations().get(before.getKey().segment());
      if (now != null) {
        work += before.getValue() - now;
      } else if (configuration != null && configuration.hasMember(before.getKey().target())) {
        work += before.getValue() + MigrationRequest.FIXED_BYTES;
      }
    }
    return work;
  }

  boolean isEmpty() {
    return remaining.isEmpty();
  }

  long bytes() {
    return remaining.values().stream().mapToLong(Long::longValue).sum();
  }

  /** Without the refused copies. */
  SortedMap<NodeId, Double> workByTarget(PaceView view) {
    TreeMap<NodeId, Double> work = new TreeMap<>();
    for (WantedCopy copy : view.copies()) {
      if (!copy.refused()) {
        long bytes = remaining.getOrDefault(new Copy(copy.from().segment(), copy.target()), 0L);
        work.merge(copy.target(), (double) bytes + MigrationRequest.FIXED_BYTES, Double::sum);
      }
    }
    return work;
  }

  /** At the recent rate; 0 if it is too early to tell. */
  double secondsLeft() {
    if (observedSeconds < (doneWork > 0 ? OBSERVED_SECONDS_MIN : AVERAGE_SECONDS / 2)) {
      return 0;
    }
    double work = bytes() + (double) remaining.size() * MigrationRequest.FIXED_BYTES;
    return Math.min(PaceReport.STALLED_SECONDS, work * observedSeconds / Math.max(0, doneWork));
  }
}
