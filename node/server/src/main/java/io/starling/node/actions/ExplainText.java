package io.starling.node.actions;

import io.starling.forecast.shed.BalanceOn;
import io.starling.forecast.shed.Costs;
import io.starling.forecast.shed.Explanation;
import io.starling.forecast.shed.Move.MoveCopy;
import io.starling.forecast.shed.Move.PassRole;
import io.starling.forecast.shed.NodeView;
import io.starling.forecast.shed.PastMoves;
import io.starling.forecast.shed.Resource;
import io.starling.forecast.shed.ResourceVector;
import io.starling.forecast.shed.SegmentView;
import io.starling.forecast.shed.View;
import io.starling.node.control.balance.Terms;
import io.starling.node.text.Quantity;
import io.starling.node.text.TextTable;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Why a segment is moved or is not: inputs, candidates with every term, verdicts; in 80 columns.
 */
final class ExplainText {
  private final View<NodeId> view;
  private final BalanceOn balanceOn;

  private ExplainText(View<NodeId> view, BalanceOn balanceOn) {
    this.view = view;
    this.balanceOn = balanceOn;
  }

  /** All of it. */
  static String of(
      View<NodeId> view, BalanceOn balanceOn, int segment, List<Explanation<NodeId>> candidates) {
    ExplainText text = new ExplainText(view, balanceOn);
    return text.segment(segment)
        + "\nInputs: utilisation as this node sees it, including the moves it has started\n"
        + text.nodes()
        + "\nCandidates: gain and cost are relative to the load penalty of an average node\n"
        + text.candidates(candidates);
  }

  private String segment(int index) {
    return view.segments().stream()
        .filter(each -> each.segment() == index)
        .findFirst()
        .map(each -> segment(each) + related(each))
        .orElse("");
  }

  private String segment(SegmentView<NodeId> segment) {
    PastMoves past = segment.pastMoves();
    String often = past.times() > 1 ? ", " + past.times() + " times recently" : "";
    String moved =
        past.times() == 0
            ? "not moved yet"
            : "moved " + (view.nowMillis() - past.lastMillis()) / 1000 + " s ago" + often;
    String refused =
        segment.refusedBy().isEmpty() ? "" : ", recently declined by " + names(segment.refusedBy());
    return ("%s, %s%s%nload on this node:%n  %s%nurgency %s (from poor health or hot keys);"
            + " hottest key: %s%% of requests%n")
        .formatted(
            Quantity.bytes((long) segment.bytes()),
            moved,
            refused,
            amounts(segment.demandOn(view.self())),
            number(segment.urgency(), 2),
            number(100 * segment.hottestKeyShare(), 0));
  }

  private String related(SegmentView<NodeId> segment) {
    return segment.coAccessed().stream()
        .map(other -> "used together with segment " + other + ", led by " + primaryOf(other) + "\n")
        .collect(Collectors.joining());
  }

  private String primaryOf(int segment) {
    return view.segments().stream()
        .filter(each -> each.segment() == segment)
        .findFirst()
        .map(each -> each.primary().equals(view.self()) ? "this node" : each.primary().toString())
        .orElse("another node");
  }

  private static String names(List<NodeId> nodes) {
    return nodes.stream().map(NodeId::toString).collect(Collectors.joining(" "));
  }

  private static String amounts(ResourceVector load) {
    return "%s cores, %s memory, %s disk, %s/s network, %s/s disk I/O"
        .formatted(
            number(load.cpu(), 3),
            Quantity.bytes((long) load.memory()),
            Quantity.bytes((long) load.disk()),
            Quantity.bytes((long) load.network()),
            Quantity.bytes((long) load.diskIo()));
  }

  private static String number(double value, int digits) {
    return String.format(Locale.ROOT, "%." + digits + "f", value);
  }

  private String nodes() {
    TextTable table =
        new TextTable(
            "<NODE",
            "<ZONE",
            ">CPU%",
            ">MEM%",
            ">DISK%",
            ">NET%",
            ">IO%",
            ">COUNT%",
            ">MOVES IN",
            "<STATE");
    for (NodeView<NodeId> node : view.nodes()) {
      table.row(
          node.id().toString(),
          node.zone(),
          percent(node, Resource.CPU),
          percent(node, Resource.MEMORY),
          percent(node, Resource.DISK),
          percent(node, Resource.NETWORK),
          percent(node, Resource.DISK_IO),
          percent(node, Resource.PRESENCE),
          String.valueOf(node.movesIn()),
          state(node));
    }
    return table.toString();
  }

  /** What does not count is not weighed, so it is not shown. */
  private String percent(NodeView<NodeId> node, Resource resource) {
    double capacity = node.capacity().get(resource);
    return !balanceOn.counts(resource) || capacity <= 0
        ? "-"
        : String.valueOf(Math.round(100 * node.load().get(resource) / capacity));
  }

  private String state(NodeView<NodeId> node) {
    if (node.id().equals(view.self())) {
      return "this node";
    }
    if (!node.accepts()) {
      return "leaving";
    }
    return node.distrusted() ? "untrusted" : "";
  }

  private String candidates(List<Explanation<NodeId>> candidates) {
    if (candidates.isEmpty()) {
      return "none\n";
    }
    TextTable table =
        new TextTable(
            "<MOVE", "<TO", ">SOURCE%", ">TARGET%", ">GAIN", ">COST", ">MIN GAIN", "<VERDICT");
    for (Explanation<NodeId> each : candidates) {
      table.row(
          switch (each.move()) {
            case PassRole<NodeId> role -> "role";
            case MoveCopy<NodeId> copy -> "copy";
          },
          each.move().to().toString(),
          Terms.change(each.sourceBefore(), each.sourceAfter()),
          Terms.change(each.targetBefore(), each.targetAfter()),
          Terms.share(each.gain()),
          Terms.share(each.costs().total()),
          Terms.share(each.bar()),
          each.verdict().name().toLowerCase(Locale.ROOT).replace('_', ' '));
      table.note("      " + each.verdict().text() + terms(each.costs()));
    }
    return table.toString();
  }

  /** The terms of the cost that are not nothing. */
  private static String terms(Costs costs) {
    String terms = Terms.costs(costs);
    return terms.isEmpty() ? "" : "\n      costs: " + terms;
  }
}
