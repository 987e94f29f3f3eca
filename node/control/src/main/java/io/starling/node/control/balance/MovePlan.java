package io.starling.node.control.balance;

import io.starling.forecast.shed.Decision;
import io.starling.forecast.shed.Explanation;
import io.starling.forecast.shed.Move;
import io.starling.forecast.shed.Verdict;
import io.starling.forecast.shed.Veto;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The moves of one decision, ranked by {@link Priority} and then by their rule's score. A segment
 * appears at most once.
 */
final class MovePlan {
  private final List<Candidate> ranked = new ArrayList<>();
  private ProjectedCluster cluster;
  private final List<Ruling> rulings = new ArrayList<>();
  private Ruling load = Ruling.without(LoadRule.OVERLOAD, null);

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

  /** Records what a rule for load has decided, and appends its moves. */
  void offer(Ruling offered) {
    Decision<NodeId> decision = offered.decision();
    Ruling ruling =
        decision == null || decision.moves().isEmpty() ? offered : trim(offered, decision);
    rulings.add(ruling);
    load = decision == null ? load : ruling;
    offer(Candidate.of(ruling.rule().priority, ruling.chosen(), ruling.reason(), cluster));
  }

  /** Drops the moves that are harmful together with earlier ones of their batch. */
  private Ruling trim(Ruling ruling, Decision<NodeId> all) {
    Priority priority = ruling.rule().priority;
    List<Explanation<NodeId>> kept = new ArrayList<>();
    boolean present = priority != Priority.SHED && !all.early();
    ProjectedCluster after = cluster;
    Hold first = null;
    for (Explanation<NodeId> each : all.explanations()) {
      List<Candidate> candidate = Candidate.of(priority, List.of(each), ruling.reason(), after);
      Verdict veto = against(each.move(), candidate.getFirst(), after, present);
      if (veto == null) {
        kept.add(each);
        after = after.with(candidate);
      } else if (first == null) {
        first = Hold.of(new Veto(each.move().segment(), veto));
      }
    }
    List<Move<NodeId>> moves = kept.stream().map(Explanation::move).toList();
    return ruling.with(
        new Decision<>(all.over(), all.early(), all.standstill(), moves, kept),
        kept.isEmpty() ? first : null);
  }

  private @Nullable Verdict against(
      Move<NodeId> move, Candidate candidate, ProjectedCluster after, boolean present) {
    if (after.loops().fillsLoop(move)) {
      return Verdict.TARGET_LOOP_FULL;
    }
    if (!present && after.gathers(move)) {
      return Verdict.DEFERRED;
    }
    return isAvailable(candidate) ? null : Verdict.ALREADY_MOVING;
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

  /** The last ruling that has a decision. */
  Ruling load() {
    return load;
  }

  List<Ruling> rulings() {
    return rulings;
  }

  DecisionRecord record() {
    return DecisionRecord.of(rulings, cluster.reported.nowMillis);
  }

  /** A hold of the further rules for load, once one has chosen moves. */
  @Nullable Hold ifLoadMoves() {
    return Obstacle.OUTRANKED.when(movesLoad());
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
