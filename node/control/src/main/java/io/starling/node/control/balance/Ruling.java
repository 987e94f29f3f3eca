package io.starling.node.control.balance;

import io.starling.forecast.shed.Decision;
import io.starling.forecast.shed.Decision.Standstill;
import io.starling.forecast.shed.Explanation;
import io.starling.forecast.shed.MoveSearch;
import io.starling.forecast.shed.Resource;
import io.starling.forecast.shed.Urgency;
import io.starling.forecast.shed.Verdict;
import io.starling.forecast.shed.Veto;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What the rule for load made of one urgency: it chose moves, was held, or had no cause.
 *
 * @param decision null unless it searched
 * @param resource the one that caused the moves
 * @param hold null if it chose moves or had no cause
 * @param judge gives every move of a segment, judged by the search of this ruling
 */
record Ruling(
    Urgency urgency,
    @Nullable Decision<NodeId> decision,
    Reason reason,
    Resource resource,
    @Nullable Hold hold,
    IntFunction<List<Explanation<NodeId>>> judge) {

  /** Of an urgency that was held, or with null, that had no cause. */
  static Ruling without(Urgency urgency, @Nullable Hold hold) {
    return new Ruling(urgency, null, Reason.NONE, Resource.PRESENCE, hold, _ -> List.of());
  }

  /**
   * Searches, unless a wait holds.
   *
   * @param ofCopies what keeps copies out of the search, if anything
   */
  static Ruling of(
      Urgency urgency,
      @Nullable Hold wait,
      @Nullable Hold ofCopies,
      Supplier<MoveSearch<NodeId>> search,
      Reason reason,
      Resource resource) {
    Decision<NodeId> decision = wait == null ? search.get().decide() : null;
    Hold hold = decision == null ? wait : holdOf(decision, ofCopies);
    IntFunction<List<Explanation<NodeId>>> judge =
        segment -> search.get().explain(segment, search.get().decide());
    return new Ruling(urgency, decision, reason, resource, hold, judge);
  }

  private static @Nullable Hold holdOf(Decision<NodeId> decision, @Nullable Hold ofCopies) {
    if (decision.standstill() != Standstill.NOTHING_WORTHWHILE) {
      return Hold.of(decision);
    }
    Veto veto = decision.veto();
    if (veto == null) {
      return Hold.first(ofCopies, Obstacle.NO_TARGET.hold());
    }
    return switch (veto.verdict()) {
      case RULE_WAITS -> Hold.first(ofCopies, Obstacle.MOVES_PENDING.hold());
      case BELOW_BAR, NO_DROP -> Hold.first(ofCopies, Hold.of(veto));
      default -> Hold.of(veto);
    };
  }

  Ruling with(Decision<NodeId> otherDecision, @Nullable Hold otherHold) {
    return new Ruling(urgency, otherDecision, reason, resource, otherHold, judge);
  }

  Ruling with(@Nullable Hold other) {
    return new Ruling(urgency, decision, reason, resource, other, judge);
  }

  Ruling because(Reason otherReason, Resource otherResource) {
    return new Ruling(urgency, decision, otherReason, otherResource, hold, judge);
  }

  /** The moves, best first. */
  List<Explanation<NodeId>> chosen() {
    return decision == null ? List.of() : decision.explanations();
  }

  List<Explanation<NodeId>> chosen(int segment) {
    return chosen().stream().filter(each -> each.move().segment() == segment).toList();
  }

  /** The moves of a segment with their verdicts. Only those that this ruling starts are taken. */
  List<Explanation<NodeId>> explain(int segment) {
    List<Explanation<NodeId>> chosen = chosen(segment);
    List<Explanation<NodeId>> all = judge.apply(segment);
    return all.isEmpty() ? chosen : all.stream().map(each -> asDecided(each, chosen)).toList();
  }

  private Explanation<NodeId> asDecided(
      Explanation<NodeId> judged, List<Explanation<NodeId>> chosen) {
    for (Explanation<NodeId> each : chosen) {
      if (each.move().equals(judged.move())) {
        return judged.with(each.verdict());
      }
    }
    if (judged.verdict() != Verdict.TAKEN && judged.verdict() != Verdict.TAKEN_IN_BATCH) {
      return judged;
    }
    if (hold != null
        && hold.cause() instanceof Verdict veto
        && hold.segment() == judged.move().segment()) {
      return judged.with(veto);
    }
    return judged.with(decision == null ? Verdict.RULE_WAITS : Verdict.DEFERRED);
  }

  boolean hasCause() {
    return hold != null || !chosen().isEmpty();
  }
}
