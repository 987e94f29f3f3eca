package io.starling.node.control.balance;

import io.starling.forecast.shed.Decision;
import io.starling.forecast.shed.Decision.Standstill;
import io.starling.forecast.shed.Explanation;
import io.starling.forecast.shed.OverloadRisk;
import io.starling.forecast.shed.Resource;
import io.starling.forecast.shed.Verdict;
import io.starling.forecast.shed.Veto;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * What one rule for load made of one decision: it chose moves, was held, or had no cause.
 *
 * @param decision null unless the rule chose moves, or judged whether this node is too busy
 * @param resource the one that caused the moves
 * @param hold null if the rule chose moves or had no cause
 * @param judge gives every move of a segment, judged by this rule on the inputs that it had
 */
record Ruling(
    LoadRule rule,
    @Nullable Decision<NodeId> decision,
    Reason reason,
    Resource resource,
    @Nullable Hold hold,
    IntFunction<List<Explanation<NodeId>>> judge) {

  /** Of a rule that was held, or with null, that had no cause. */
  static Ruling without(LoadRule rule, @Nullable Hold hold) {
    return new Ruling(rule, null, Reason.NONE, Resource.PRESENCE, hold, segment -> List.of());
  }

  /** The result of a search. */
  static Ruling of(LoadRule rule, Decision<NodeId> decision, Reason reason, Resource resource) {
    return new Ruling(rule, decision, reason, resource, Hold.of(decision), segment -> List.of());
  }

  /** The result of the overload rule. */
  static Ruling ofRisk(LoadRule rule, Decision<NodeId> decision, NodeId self, OverloadRisk risk) {
    return decision.moves().isEmpty()
        ? of(rule, decision, Reason.NONE, risk.resource()).with(Hold.ofOverload(decision))
        : of(rule, decision, Reason.of(self, risk), risk.resource());
  }

  /**
   * Of a relief that found nothing.
   *
   * @param ofCopies what kept copies out of the search, if anything
   */
  static Ruling fruitless(LoadRule rule, Decision<NodeId> empty, @Nullable Hold ofCopies) {
    Veto veto = empty.veto();
    boolean rolesHelpLittle = veto == null || veto.verdict() == Verdict.BELOW_BAR;
    return without(rule, ofCopies != null && rolesHelpLittle ? ofCopies : Hold.of(empty));
  }

  Ruling judgedBy(IntFunction<List<Explanation<NodeId>>> other) {
    return new Ruling(rule, decision, reason, resource, hold, other);
  }

  Ruling with(Decision<NodeId> otherDecision, @Nullable Hold otherHold) {
    return new Ruling(rule, otherDecision, reason, resource, otherHold, judge);
  }

  Ruling with(@Nullable Hold other) {
    return new Ruling(rule, decision, reason, resource, other, judge);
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
    if (hold != null && hold.cause() == Standstill.BACKED_OFF) {
      return judged.with(Verdict.BACKED_OFF);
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
