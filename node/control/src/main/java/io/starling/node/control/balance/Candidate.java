package io.starling.node.control.balance;

import io.starling.forecast.shed.Explanation;
import io.starling.forecast.shed.Past;
import io.starling.node.control.migration.MoveKind;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A move that a rule proposes.
 *
 * @param score its gain and costs; null if the rule does not score load
 */
record Candidate(
    Priority priority,
    PendingDecision decision,
    Reason reason,
    @Nullable Explanation<NodeId> score) {
  /** The moves that a rule for load has chosen, best first. */
  static List<Candidate> of(
      Priority priority,
      List<Explanation<NodeId>> chosen,
      Reason reason,
      ProjectedCluster cluster) {
    return chosen.isEmpty()
        ? List.of()
        : chosen.stream()
            .map(each ->
                new Candidate(priority, cluster.decision(each.move(), Duration.ZERO), reason, each))
            .toList();
  }

  int segment() {
    return decision.move().segment();
  }

  /** Counts this move against the strategy's budget. Filling and zones are exempt. */
  Past charge(Past past) {
    return decision.is(MoveKind.SPREAD)
        ? past
        : new Past(
            past.overSinceMillis(),
            past.windowSegments() + 1,
            past.windowBytes() + decision.bytes(),
            past.latencyRise());
  }
}
