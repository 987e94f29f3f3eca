package io.starling.node.control.balance;

import io.starling.forecast.shed.Urgency;
import java.util.SortedMap;
import java.util.TreeMap;

/** Counts what the {@link DecisionRecord}s of this process have held. Safe in any thread. */
public final class DecisionCounts {
  private final TreeMap<String, Long> moves = new TreeMap<>();
  private final TreeMap<String, Long> holds = new TreeMap<>();

  DecisionCounts() {
    for (Urgency urgency : Urgency.values()) {
      moves.put(urgency.label(), 0L);
    }
    for (Obstacle obstacle : Obstacle.values()) {
      holds.put(obstacle.hold().label(), 0L);
    }
  }

  synchronized void add(DecisionRecord decision) {
    for (DecisionRecord.Outcome outcome : decision.outcomes()) {
      moves.merge(outcome.urgency().label(), (long) outcome.segments().size(), Long::sum);
    }
    Hold hold = decision.hold();
    if (hold != null) {
      holds.merge(hold.label(), 1L, Long::sum);
    }
  }

  /** The moves that were chosen at each urgency. */
  public synchronized SortedMap<String, Long> moves() {
    return new TreeMap<>(moves);
  }

  /** The decisions without a move for load, by what held their highest urgency. */
  public synchronized SortedMap<String, Long> holds() {
    return new TreeMap<>(holds);
  }
}
