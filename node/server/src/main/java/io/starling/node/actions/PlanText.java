package io.starling.node.actions;

import io.starling.forecast.shed.BalanceOn;
import io.starling.forecast.shed.Decision;
import io.starling.forecast.shed.Explanation;
import io.starling.forecast.shed.Move;
import io.starling.forecast.shed.NodeView;
import io.starling.forecast.shed.Resource;
import io.starling.forecast.shed.ResourceVector;
import io.starling.forecast.shed.SegmentView;
import io.starling.forecast.shed.View;
import io.starling.forecast.whatif.Timing;
import io.starling.node.admin.PlanReport;
import io.starling.node.admin.PlanReport.Burden;
import io.starling.node.admin.PlanReport.PlannedMove;
import io.starling.node.control.balance.Balancer;
import io.starling.node.control.balance.Preview;
import io.starling.storage.id.NodeId;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;

/** What this node would shed now, for the one who asks. */
final class PlanText {
  private PlanText() {}

  /** The decision that this node comes to, with what it was made from. */
  static PlanReport of(Preview preview, Balancer balancer) {
    View<NodeId> view = preview.view();
    Decision<NodeId> decision = preview.decision();
    String standstill = preview.record().standstill();
    boolean sheds = standstill.isEmpty() && !decision.moves().isEmpty();
    BalanceOn balanceOn = balancer.policy().balanceOn();
    SortedMap<Integer, Timing> timings = preview.timings();
    NodeView<NodeId> self =
        view.nodes().stream()
            .filter(node -> node.id().equals(view.self()))
            .findFirst()
            .orElseThrow();
    return new PlanReport(
        view.self().toHex(),
        decision.over(),
        sheds ? "" : standstill.isEmpty() ? decision.standstill().text() : standstill,
        burdens(self.load(), self.capacity(), balanceOn),
        decision.explanations().stream()
            .filter(taken -> sheds)
            .map(taken ->
                move(
                    taken,
                    view,
                    balanceOn,
                    Objects.requireNonNull(timings.get(taken.move().segment()))))
            .toList());
  }

  private static PlannedMove move(
      Explanation<NodeId> taken, View<NodeId> view, BalanceOn balanceOn, Timing timing) {
    Move<NodeId> move = taken.move();
    SegmentView<NodeId> segment =
        view.segments().stream()
            .filter(each -> each.segment() == move.segment())
            .findFirst()
            .orElseThrow();
    boolean copy = move instanceof Move.MoveCopy;
    NodeId from = move instanceof Move.MoveCopy<NodeId> all ? all.from() : segment.primary();
    return new PlannedMove(
        move.segment(),
        copy,
        from.toHex(),
        move.to().toHex(),
        copy ? (long) segment.bytes() : 0,
        taken.gain(),
        taken.costs().total(),
        burdens(move.load(segment), ResourceVector.ZERO, balanceOn),
        (int) timing.start(),
        (int) Math.ceil(timing.done()),
        (int) timing.due());
  }

  private static List<Burden> burdens(
      ResourceVector load, ResourceVector capacity, BalanceOn balanceOn) {
    return Arrays.stream(Resource.values())
        .filter(balanceOn::counts)
        .map(resource -> new Burden(resource.label(), load.get(resource), capacity.get(resource)))
        .toList();
  }
}
