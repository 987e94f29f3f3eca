package io.starling.node.control.balance;

import io.starling.forecast.shed.Decision;
import io.starling.forecast.shed.Decision.Standstill;
import io.starling.forecast.shed.Explanation;
import io.starling.forecast.shed.Move;
import io.starling.forecast.shed.Urgency;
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
  private final SegmentMemory memory;
  private final ShedHistory history;
  private Ruling load = Ruling.without(Urgency.OVERLOAD, null);

  MovePlan(ProjectedCluster cluster, SegmentMemory memory, ShedHistory history) {
    this.cluster = cluster;
    this.memory = memory;
    this.history = history;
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

  /** Records what the rule for load has decided at one urgency, and appends its moves. */
  void offer(Ruling offered) {
    Decision<NodeId> decision = offered.decision();
    Ruling ruling =
        decision == null || decision.moves().isEmpty()
            ? withEndOfHold(offered)
            : trim(offered, decision);
    rulings.add(ruling);
    load = decision == null ? load : ruling;
    offer(Candidate.of(Priority.of(ruling.urgency()), ruling.chosen(), ruling.reason(), cluster));
  }

  /** The search knows that a cooldown or the move budget holds, but not until when. */
  private Ruling withEndOfHold(Ruling ruling) {
    Hold hold = ruling.hold();
    long nowMillis = cluster.reported.nowMillis;
    if (hold != null && hold.cause() == Standstill.CHURN_SPENT) {
      return ruling.with(hold.lasting(history.windowLeftMillis(nowMillis)));
    }
    if (hold != null && hold.cause() == Verdict.SEGMENT_FROZEN) {
      return ruling.with(
          hold.lasting(memory.cooldownLeftMillis(hold.segment(), ruling.urgency(), nowMillis)));
    }
    return ruling;
  }

  /** Drops the moves that are harmful together with earlier ones of their batch. */
  private Ruling trim(Ruling ruling, Decision<NodeId> all) {
    Priority priority = Priority.of(ruling.urgency());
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
    return ruling.with(all.keeping(kept), kept.isEmpty() ? first : null);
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

  /** A hold of the lower urgencies, once one has chosen moves. */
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
