package io.starling.node.control.balance;

import io.starling.node.control.balance.MoveEvaluator.Verdict;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Selects the moves to roll back. When several moves to one node fail evaluation together, the
 * cause is ambiguous: a quarter is rolled back, and further rollbacks wait for the effect.
 */
final class RollbackPolicy {
  /** Of those that have hurt one node together. */
  private static final int PART = 4;

  private static final Duration RELIEF = Duration.ofSeconds(30);

  private final TreeMap<NodeId, Long> relievedAtNanos = new TreeMap<>();

  /** The verdicts that count: one for each node that nothing has hurt, a part of all others. */
  List<Verdict> of(List<Verdict> verdicts, long nowNanos) {
    relievedAtNanos.values().removeIf(at -> nowNanos - at >= RELIEF.toNanos());
    TreeMap<NodeId, List<Verdict>> hurt = new TreeMap<>();
    TreeMap<NodeId, Verdict> harmless = new TreeMap<>();
    for (Verdict verdict : verdicts) {
      NodeId target = verdict.decision().target();
      if (!verdict.hurt()) {
        harmless.putIfAbsent(target, verdict);
      } else if (!relievedAtNanos.containsKey(target)) {
        hurt.computeIfAbsent(target, first -> new ArrayList<>()).add(verdict);
      }
    }
    List<Verdict> counted = new ArrayList<>(harmless.values());
    hurt.forEach((target, all) -> {
      relievedAtNanos.put(target, nowNanos);
      counted.addAll(all.subList(0, (all.size() + PART - 1) / PART));
    });
    return counted;
  }
}
