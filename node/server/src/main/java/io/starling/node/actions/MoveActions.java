package io.starling.node.actions;

import io.starling.forecast.shed.Placement;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.admin.AdminAction;
import io.starling.node.admin.AdminAction.Outcome;
import io.starling.node.admin.AdminAction.Outcome.Done;
import io.starling.node.admin.AdminAction.Outcome.Refused;
import io.starling.node.admin.AdminQuery;
import io.starling.node.admin.ControlTurn;
import io.starling.node.control.Controller;
import io.starling.node.control.balance.Balancer;
import io.starling.node.control.balance.DecisionLog;
import io.starling.node.control.balance.DecisionRecord;
import io.starling.node.control.placement.KnownConfigurations;
import io.starling.node.controlloop.ControlLoop;
import io.starling.node.controlloop.OperatorOverrides;
import io.starling.node.controlloop.PartitionService;
import io.starling.storage.id.NodeId;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What an operator may have a node do about moves; each runs in the control thread. */
public final class MoveActions {
  private static final String TOO_EARLY =
      "waiting for load reports from the other nodes: retry in a few seconds";

  private final NodeId self;
  private final InstantSource clock;
  private final Controller controller;
  private final OperatorOverrides orders;
  private final LayoutReports layout;
  private final ControlTurn turn;

  /**
   * @param orders where is noted what outlasts a restart
   */
  public MoveActions(
      NodeId self,
      Controller controller,
      PartitionService partition,
      OperatorOverrides orders,
      ExecutorService control,
      InstantSource clock) {
    this.clock = clock;
    this.self = self;
    this.controller = controller;
    this.orders = orders;
    this.layout = new LayoutReports(partition);
    this.turn = new ControlTurn(control);
  }

  /** The actions, by name. */
  public SortedMap<String, AdminAction> byName() {
    TreeMap<String, AdminAction> actions = new TreeMap<>();
    actions.put("move", turn.of(this::move));
    actions.put("explain", turn.of(this::explain));
    actions.put("plan", turn.of(parameters -> plan()));
    actions.put(
        "capacity",
        new AdminQuery(
            /* needsSecret= */ false, new CapacityAction(self, controller.growth(), turn)));
    actions.put("decisions", turn.of(parameters -> decisions()));
    actions.put("pause-moves", orders.durably(turn.of(parameters -> pause(true))));
    actions.put("resume-moves", orders.durably(turn.of(parameters -> pause(false))));
    return actions;
  }

  private Outcome pause(boolean pause) {
    controller.balancer().pause(pause, clock.millis());
    orders.pauseMoves(pause);
    return new Done(
        pause
            ? "automatic moves are paused, also after a restart; missing copies are still replaced"
            : "automatic moves are resumed");
  }

  private Outcome move(Map<String, String> parameters) {
    Configuration known = segment(parameters);
    if (known == null) {
      return new Refused("expected {\"segment\": NUMBER, \"to\": NODE}");
    }
    if (!known.primary().equals(self)) {
      return new Refused(
          "the segment's primary is " + known.primary() + ": send the request to that node");
    }
    String named = parameters.getOrDefault("to", "");
    List<NodeId> found = NodeNames.called(named, targets());
    if (found.size() != 1) {
      return new Refused(noTarget(named, found.size()));
    }
    NodeId to = found.get(0);
    NodeId successor = controller.balancer().automaticSuccessor(known.segment()).orElse(to);
    if (!successor.equals(to) && !controller.mover().isQueued(known.segment())) {
      return new Refused(
          "the segment's primary role is moving to " + successor + ": retry in a few seconds");
    }
    boolean roleOnly = known.hasMember(to);
    String what =
        roleOnly
            ? "the primary role of segment %d moves to %s; no data is copied"
            : "this node's copy of segment %d moves to %s, with the primary role";
    String text = what.formatted(known.segment(), to.toHex());
    if (parameters.getOrDefault("dry-run", "false").equals("true")) {
      return new Done("dry run: " + text);
    }
    controller.order(known, placement(known, to, roleOnly), ControlLoop.now(clock));
    return new Done(text);
  }

  private String noTarget(String named, int found) {
    if (NodeNames.isCalled(self, named)) {
      return "nothing to move: " + self + " is already the primary";
    }
    if (found > 1) {
      return found + " nodes match \"" + named + "\": give more digits";
    }
    return ("no available node matches \"%s\": give an id from `starling status`, or its first"
            + " %d digits. Available: %s")
        .formatted(named, NodeNames.LENGTH_MIN, targets());
  }

  private Placement<NodeId> placement(Configuration known, NodeId to, boolean roleOnly) {
    List<NodeId> members = new ArrayList<>(known.members());
    if (!roleOnly) {
      members.remove(self);
      members.add(to);
    }
    return new Placement<>(to, members);
  }

  private @Nullable Configuration segment(Map<String, String> parameters) {
    String segment = parameters.getOrDefault("segment", "");
    KnownConfigurations known = controller.input().configurations();
    boolean exists =
        segment.matches("\\d{1,5}") && Integer.parseInt(segment) < known.segmentCount();
    return exists ? known.of(Integer.parseInt(segment)) : null;
  }

  private List<NodeId> targets() {
    return controller.stayingNodes().stream().filter(node -> !node.equals(self)).toList();
  }

  private Outcome explain(Map<String, String> parameters) {
    Configuration known = segment(parameters);
    if (known == null) {
      return new Refused("expected {\"segment\": NUMBER}");
    }
    Balancer balancer = controller.balancer();
    return controller
        .preview(ControlLoop.now(clock))
        .<Outcome>map(preview ->
            new Done(
                known
                    + "\n"
                    + layoutOf(known.segment())
                    + rules(preview.record())
                    + ExplainText.of(
                        preview.view(),
                        balancer.policy().balanceOn(),
                        known.segment(),
                        preview.explain(known.segment()))
                    + RiskText.of(preview.risks(), balancer.policy())
                    + new CapacityExplanation(controller, preview).explain(known.segment())))
        .orElseGet(() -> new Refused(TOO_EARLY));
  }

  private String layoutOf(int segment) {
    return layout.lines(each -> each == segment).stream()
        .map(line -> line + "\n")
        .collect(Collectors.joining());
  }

  private boolean leads(int segment) {
    Configuration known = controller.input().configurations().of(segment);
    return known != null && known.primary().equals(self);
  }

  private static String rules(DecisionRecord decision) {
    return "Rule for load, most urgent first:\n" + decision.text() + "\n";
  }

  private Outcome plan() {
    return controller
        .preview(ControlLoop.now(clock))
        .<Outcome>map(preview ->
            new Done(
                new CapacityExplanation(controller, preview)
                    .addTo(PlanText.of(preview, controller.balancer()))
                    .withLayout(layout.lines(this::leads))
                    .toJson()))
        .orElseGet(() -> new Refused(TOO_EARLY));
  }

  private Outcome decisions() {
    StringBuilder text = new StringBuilder();
    for (DecisionLog.Entry entry : controller.balancer().log().entries()) {
      text.append(Instant.ofEpochMilli(entry.atMillis()))
          .append(entry.segment() < 0 ? " " : " segment " + entry.segment() + ": ")
          .append(entry.what())
          .append(entry.reason().sentence().isEmpty() ? "" : "\n    " + entry.reason().sentence())
          .append(entry.terms().isEmpty() ? "" : "\n    " + entry.terms())
          .append('\n');
    }
    return new Done(
        (text.isEmpty() ? "no decisions yet\n" : text.toString())
            + "\n"
            + rules(controller.balancer().latestDecision()));
  }
}
