package io.starling.node.replication.throttle;

import io.starling.storage.id.NodeId;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How long backups take to acknowledge the writes of one event loop. A narrow link shows here, and
 * not in pings, which mostly meet no burst of writes. Thread-safe.
 */
public final class AcknowledgementTimes {
  /** Some sampled writes, and the time that they took together. */
  public record Sum(int writes, long nanos) {
    public Sum plus(Sum other) {
      return new Sum(writes + other.writes, nanos + other.nanos);
    }
  }

  private static final class Counter {
    int writes;
    long nanos;
  }

  private final TreeMap<NodeId, Counter> counters = new TreeMap<>();

  public synchronized void add(NodeId backup, long nanos) {
    Counter counter = counters.computeIfAbsent(backup, _ -> new Counter());
    counter.writes++;
    counter.nanos += nanos;
  }

  /** Adds the samples since the last call to some sums. */
  public synchronized void drainInto(SortedMap<NodeId, Sum> sums) {
    counters.forEach(
        (backup, counter) -> sums.merge(backup, new Sum(counter.writes, counter.nanos), Sum::plus));
    counters.clear();
  }
}
