package io.starling.node.control.health;

import io.starling.forecast.risk.OutcomeBook;
import io.starling.forecast.risk.Severities;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.status.NodeStatus;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Finds out which of the other nodes have failed, and tells a book. That a node is not there any
 * more says little: it may have said that it goes, and it may be this one that is cut off.
 *
 * <pre>
 * THERE -> (left):    it has said that it leaves
 * THERE -> LOST:      it is gone, or another process has taken its place
 * LOST  -> THERE:     the same process is back: it was cut off, or stood still
 * LOST  -> (excused): another is lost within a minute, or most are: that has a cause in common, of
 *                     which no sign of theirs tells
 * LOST  -> (failed):  after five minutes, if it is not excused
 * </pre>
 */
final class Absences {
  private static final long SECONDS_TO_JUDGE = 300;
  private static final long SECONDS_IN_COMMON = 60;

  private final OutcomeBook<NodeId> outcomes;
  private final Function<NodeId, NodeLifecycle> leaveOf;
  private final TreeMap<NodeId, There> there = new TreeMap<>();
  private final TreeMap<NodeId, Lost> lost = new TreeMap<>();

  private record There(long incarnation, boolean leaves) {}

  private record Lost(long incarnation, long atSecond, boolean excused) {
    Lost excuse() {
      return new Lost(incarnation, atSecond, true);
    }
  }

  /**
   * @param leaveOf what a node has said of it, also when it has just gone
   */
  Absences(OutcomeBook<NodeId> outcomes, Function<NodeId, NodeLifecycle> leaveOf) {
    this.outcomes = outcomes;
    this.leaveOf = leaveOf;
  }

  /** Hears who is there; once a second. */
  void observe(List<NodeStatus> others, long epochSecond) {
    TreeSet<NodeId> gone = new TreeSet<>(there.keySet());
    for (NodeStatus status : others) {
      gone.remove(status.nodeId());
      heard(status, epochSecond);
    }
    for (NodeId node : gone) {
      There last = there.remove(node);
      if (last != null) {
        ended(node, last, epochSecond);
      }
    }
    judge(epochSecond);
  }

  private void heard(NodeStatus status, long epochSecond) {
    NodeId node = status.nodeId();
    There now = new There(status.stamp().incarnation(), leaves(node));
    There before = there.put(node, now);
    if (before != null && before.incarnation != now.incarnation) {
      ended(node, before, epochSecond);
    }
    Lost absent = lost.get(node);
    if (absent != null && absent.incarnation == now.incarnation) {
      lost.remove(node);
    }
    if (!lost.containsKey(node)) {
      outcomes.note(node, epochSecond, Severities.of(status.report().health().signs()));
    }
  }

  /** Who is being emptied because it ails has not said that it goes. */
  private boolean leaves(NodeId node) {
    NodeLifecycle said = leaveOf.apply(node);
    return said.isLeaving() && !said.isForHealth();
  }

  private void ended(NodeId node, There last, long epochSecond) {
    if (last.leaves || leaves(node)) {
      outcomes.forget(node);
      return;
    }
    boolean common = false;
    for (var other : lost.entrySet()) {
      if (!other.getKey().equals(node)
          && epochSecond - other.getValue().atSecond <= SECONDS_IN_COMMON) {
        other.setValue(other.getValue().excuse());
        common = true;
      }
    }
    lost.putIfAbsent(node, new Lost(last.incarnation, epochSecond, common));
  }

  private void judge(long epochSecond) {
    long away = lost.keySet().stream().filter(node -> !there.containsKey(node)).count();
    if (away >= there.size() + 1) {
      lost.replaceAll((node, each) -> each.excuse());
    }
    for (NodeId node : List.copyOf(lost.keySet())) {
      Lost each = lost.get(node);
      if (each != null && epochSecond - each.atSecond >= SECONDS_TO_JUDGE) {
        lost.remove(node);
        if (each.excused) {
          outcomes.forget(node);
        } else {
          outcomes.failed(node);
        }
      }
    }
  }
}
