package io.starling.node.control.balance;

import java.util.ArrayList;
import java.util.List;

/**
 * The moves of one decision, ranked by {@link Priority} and then by their rule's score. A segment
 * appears at most once.
 */
final class MovePlan {
  private final List<Candidate> ranked = new ArrayList<>();
  private ProjectedCluster cluster;
  private LoadDecisions.Choice load = LoadDecisions.Choice.NONE;

  MovePlan(ProjectedCluster cluster) {
    this.cluster = cluster;
  }

  /** Appends one rule's candidates, except for segments that something more important needs. */
  void offer(List<Candidate> candidates) {
    if (candidates.isEmpty()) {
      return;
    }
    if (!ranked.isEmpty()
        && ranked.getLast().priority().compareTo(candidates.getFirst().priority()) > 0) {
      throw new IllegalStateException(
          candidates.getFirst().priority() + " was offered after " + ranked.getLast().priority());
    }
    List<Candidate> accepted = candidates.stream().filter(this::isAvailable).toList();
    ranked.addAll(accepted);
    cluster = cluster.with(accepted);
  }

  void offer(LoadDecisions.Choice choice) {
    load = cluster.loops().trim(choice);
    offer(Candidate.of(load.priority(), load.decision().explanations(), load.reason(), cluster));
  }

  private boolean isAvailable(Candidate candidate) {
    int segment = candidate.segment();
    return candidate.decision().from().equals(cluster.input().configurations().get(segment))
        && (!cluster.isMoving(segment)
            || (candidate.priority() == Priority.OVERLOAD
                && cluster.isOnlyFilling(segment)
                && ranked.stream().noneMatch(each -> each.segment() == segment)));
  }

  List<Candidate> ranked() {
    return ranked;
  }

  /** The cluster after the moves so far. */
  ProjectedCluster cluster() {
    return cluster;
  }

  /** The result of the last rule for load that was asked. */
  LoadDecisions.Choice load() {
    return load;
  }

  /** Whether it has a move that was chosen for load. */
  boolean movesLoad() {
    for (Candidate candidate : ranked) {
      if (candidate.score() != null) {
        return true;
      }
    }
    return false;
  }
}
