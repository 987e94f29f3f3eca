package io.starling.node.control.balance;

import java.util.SortedMap;
import java.util.TreeMap;

/** Counts what the {@link DecisionRecord}s of this process have held. Safe in any thread. */
public final class DecisionCounts {
  private final TreeMap<String, Long> moves = new TreeMap<>();
  private final TreeMap<String, Long> holds = new TreeMap<>();

  DecisionCounts() {
    for (LoadRule rule : LoadRule.values()) {
      moves.put(rule.label(), 0L);
    }
    for (Obstacle obstacle : Obstacle.values()) {
      holds.put(obstacle.hold().label(), 0L);
    }
  }

  synchronized void add(DecisionRecord decision) {
    for (DecisionRecord.Outcome outcome : decision.outcomes()) {
      moves.merge(outcome.rule().label(), (long) outcome.segments().size(), Long::sum);
    }
    Hold hold = decision.hold();
    if (hold != null) {
      holds.merge(hold.label(), 1L, Long::sum);
    }
  }

  /** The moves that each rule has chosen. */
  public synchronized SortedMap<String, Long> moves() {
    return new TreeMap<>(moves);
  }

  /** The decisions without a move for load, by what held their most urgent rule. */
  public synchronized SortedMap<String, Long> holds() {
    return new TreeMap<>(holds);
  }
}
