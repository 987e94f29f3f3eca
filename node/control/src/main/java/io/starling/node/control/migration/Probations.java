package io.starling.node.control.migration;

import io.starling.gossip.agreement.Configuration;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The configurations of which this node is the primary and whose former members keep their copies
 * for a while, so that going back moves no data.
 */
final class Probations {
  private final NodeId self;
  private final long lengthNanos;
  private final TreeMap<Integer, Probation> running = new TreeMap<>();

  private record Probation(ProbationView view, List<NodeId> departed, long untilNanos) {}

  Probations(NodeId self, long lengthNanos) {
    this.self = self;
    this.lengthNanos = lengthNanos;
  }

  /**
   * A segment has gone from one configuration to the next.
   *
   * @param kind why, if this node knows
   */
  void adopted(Configuration former, Configuration now, @Nullable MoveKind kind, long nowNanos) {
    running.remove(now.segment());
    boolean next = now.epoch() == former.epoch() + 1;
    List<NodeId> departed = former.members().stream().filter(node -> !now.hasMember(node)).toList();
    if (next && now.primary().equals(self) && !departed.isEmpty()) {
      running.put(
          now.segment(),
          new Probation(new ProbationView(former, now, kind), departed, nowNanos + lengthNanos));
    }
  }

  /** Ends what is over, or costs too much. */
  void tick(AdmissionState own, boolean hasClients, long nowNanos) {
    running
        .values()
        .removeIf(each -> nowNanos - each.untilNanos >= 0 || burdens(each, own, hasClients));
  }

  /**
   * A kept copy gets every write, so its node is not relieved yet. Sending them also costs the
   * primary, which is worth it only for a move that may be rolled back.
   */
  private static boolean burdens(Probation probation, AdmissionState own, boolean hasClients) {
    return probation.departed.stream().anyMatch(own.saturated()::contains)
        || (hasClients && probation.view.kind() == MoveKind.SPREAD);
  }

  /** Who is to keep a copy of a segment that it is no member of, as far as it stays. */
  List<NodeId> keepers(int segment, Predicate<NodeId> stays) {
    Probation probation = running.get(segment);
    return probation == null ? List.of() : probation.departed.stream().filter(stays).toList();
  }

  /** All that run. */
  List<ProbationView> views() {
    return running.values().stream().map(Probation::view).toList();
  }

  /** Segments on probation. */
  int count() {
    return running.size();
  }
}
