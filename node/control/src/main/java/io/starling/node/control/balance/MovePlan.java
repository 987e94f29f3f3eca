package io.starling.node.control.balance;

import io.starling.forecast.shed.Decision;
import io.starling.forecast.shed.Explanation;
import io.starling.forecast.shed.Move;
import io.starling.storage.id.NodeId;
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
    load = trim(choice);
    offer(Candidate.of(load.priority(), load.decision().explanations(), load.reason(), cluster));
  }

  /** Drops the moves that are harmful together with earlier ones of their batch. */
  private LoadDecisions.Choice trim(LoadDecisions.Choice choice) {
    Decision<NodeId> all = choice.decision();
    List<Explanation<NodeId>> kept = new ArrayList<>();
    boolean present = choice.priority() != Priority.SHED && !all.early();
    ProjectedCluster after = cluster;
    for (Explanation<NodeId> each : all.explanations()) {
      if (!after.loops().fillsLoop(each.move()) && (present || !after.gathers(each.move()))) {
        kept.add(each);
        after = after.with(Candidate.of(choice.priority(), List.of(each), choice.reason(), after));
      }
    }
    List<Move<NodeId>> moves = kept.stream().map(Explanation::move).toList();
    return new LoadDecisions.Choice(
        choice.priority(),
        new Decision<>(all.over(), all.early(), all.standstill(), moves, kept),
        choice.reason(),
        choice.resource());
  }

  private boolean isAvailable(Candidate candidate) {
    int segment = candidate.segment();
    return candidate.decision().from().equals(cluster.input().configurations().get(segment))
        && (!cluster.isMoving(segment)
            || ((candidate.priority() == Priority.SATURATION
                    || candidate.priority() == Priority.OVERLOAD)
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
