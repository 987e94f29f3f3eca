package io.starling.node.actions;

import io.starling.forecast.capacity.CapacityPlan;
import io.starling.forecast.capacity.CapacityPlan.Transfer;
import io.starling.forecast.growth.SizeForecast;
import io.starling.forecast.shed.Move.MoveCopy;
import io.starling.node.admin.PlanReport;
import io.starling.node.admin.PlanReport.Burden;
import io.starling.node.admin.PlanReport.PlannedMove;
import io.starling.node.control.Controller;
import io.starling.node.control.balance.Preview;
import io.starling.node.control.capacity.CapacityText;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The capacity rule's part of {@code plan} and {@code explain}. Control thread only. */
final class CapacityExplanation {
  private final Controller controller;
  private final NodeId self;
  private final @Nullable CapacityPlan<NodeId> plan;

  CapacityExplanation(Controller controller, Preview preview) {
    this.controller = controller;
    this.self = preview.view().self();
    this.plan = preview.capacity().orElse(null);
  }

  private String reason(CapacityPlan<NodeId> planned) {
    return CapacityText.reason(self, planned, controller.balancer().policy().confidence());
  }

  /** A segment's growth, the node's risk of filling, and what follows for the segment. */
  String explain(int segment) {
    Optional<SizeForecast> size = controller.growth().fit(segment);
    if (size.isEmpty()) {
      return "";
    }
    StringBuilder text =
        new StringBuilder("\nCapacity: the forecast size of this segment\n")
            .append(CapacityText.table(size.get()));
    CapacityPlan<NodeId> planned = plan;
    if (planned == null) {
      text.append("This node is not forecast to fill.\n");
    } else {
      text.append(reason(planned).replace(". ", ".\n")).append('\n');
      planned.needed().stream()
          .map(Transfer::move)
          .filter(move -> move.segment() == segment)
          .forEach(move -> text.append("This copy is planned to move to " + move.to() + ".\n"));
    }

    return text.toString();
  }

  /** Adds the copies that would start to the plan for load. */
  PlanReport addTo(PlanReport load) {
    List<PlannedMove> moves = new ArrayList<>();
    CapacityPlan<NodeId> planned = plan;
    if (planned != null && !controller.balancer().isPaused()) {
      planned.starting().forEach(transfer -> moves.add(move(transfer, planned)));
    }

    for (PlannedMove move : load.moves()) {
      if (moves.stream().noneMatch(each -> each.segment() == move.segment())) {
        moves.add(move);
      }
    }
    return new PlanReport(
        load.node(),
        load.over() || !moves.isEmpty(),
        moves.isEmpty() ? load.standstill() : "",
        load.resources(),
        moves,
        planned == null
            ? null
            : new PlanReport.Filling(
                reason(planned), planned.probability(), (long) planned.horizonSeconds()));
  }

  private PlannedMove move(Transfer<NodeId> transfer, CapacityPlan<NodeId> planned) {
    MoveCopy<NodeId> move = transfer.move();
    return new PlannedMove(
        move.segment(),
        /* copy= */ true,
        move.from().toHex(),
        move.to().toHex(),
        (long) transfer.bytes(),
        0,
        0,
        List.of(new Burden("memory", transfer.bytes(), 0), new Burden("disk", transfer.bytes(), 0)),
        0,
        (int) Math.ceil(transfer.doneSeconds()),
        (int) Math.min(planned.fullSeconds(), planned.horizonSeconds()));
  }
}
