package io.starling.node.cli.operate;

import io.starling.node.admin.PlanReport;
import io.starling.node.admin.PlanReport.Burden;
import io.starling.node.admin.PlanReport.Filling;
import io.starling.node.admin.PlanReport.PlannedMove;
import io.starling.node.text.Quantity;
import io.starling.node.text.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What all nodes would shed now, and what that would make of their load.
 *
 * @param nodes that have answered
 * @param moves that they would begin
 * @param unreachable those that have not, and why, one sentence each
 * @param layout a line for each group, split and merge
 */
record ClusterPlan(
    List<PlannedNode> nodes,
    List<PlannedMove> moves,
    List<String> unreachable,
    List<String> layout) {
  /**
   * A node before and after.
   *
   * @param node 32 hexadecimal digits
   * @param busiestWith the resource that it uses most of, before
   * @param before utilisation by what the node is busiest with, as a fraction
   * @param after the same when all moves are done
   * @param gives moves away from it
   * @param takes moves to it
   * @param standstill why it sheds nothing; empty if it does
   * @param filling null unless its memory or disk may fill
   */
  record PlannedNode(
      String node,
      String busiestWith,
      double before,
      double after,
      int gives,
      int takes,
      String standstill,
      @Nullable Filling filling) {}

  ClusterPlan {
    nodes = List.copyOf(nodes);
    moves = List.copyOf(moves);
    unreachable = List.copyOf(unreachable);
  }

  /** Sums up what the nodes have answered. */
  static ClusterPlan of(List<PlanReport> reports, List<String> unreachable) {
    List<PlannedMove> moves = new ArrayList<>();
    reports.forEach(report -> moves.addAll(report.moves()));
    return new ClusterPlan(
        reports.stream().map(report -> node(report, moves)).toList(),
        moves,
        unreachable,
        reports.stream()
            .map(PlanReport::layout)
            .filter(Objects::nonNull)
            .flatMap(List::stream)
            .toList());
  }

  private static PlannedNode node(PlanReport report, List<PlannedMove> moves) {
    TreeMap<String, Double> after = new TreeMap<>();
    report.resources().forEach(burden -> after.put(burden.resource(), burden.load()));
    for (PlannedMove move : moves) {
      int sign = sign(report.node(), move);
      move.shift().forEach(part -> after.merge(part.resource(), sign * part.load(), Double::sum));
    }
    String busiest = "";
    double before = 0;
    double then = 0;
    for (Burden burden : report.resources()) {
      if (burden.capacity() > 0) {
        double use = burden.load() / burden.capacity();
        busiest = use > before ? burden.resource() : busiest;
        before = Math.max(before, use);
        then = Math.max(then, after.getOrDefault(burden.resource(), 0.0) / burden.capacity());
      }
    }
    return new PlannedNode(
        report.node(),
        busiest,
        before,
        then,
        (int) moves.stream().filter(move -> sign(report.node(), move) < 0).count(),
        (int) moves.stream().filter(move -> sign(report.node(), move) > 0).count(),
        report.standstill(),
        report.filling());
  }

  private static int sign(String node, PlannedMove move) {
    return move.to().equals(node) ? 1 : move.from().equals(node) ? -1 : 0;
  }

  /** For people. */
  String text() {
    StringBuilder out = new StringBuilder();
    TextTable table =
        new TextTable(
            "<NODE", "<BUSIEST RESOURCE", ">BEFORE%", ">AFTER%", ">MOVES OUT", ">MOVES IN");
    for (PlannedNode node : nodes) {
      table.row(
          StatusText.shortened(node.node()),
          node.busiestWith().equals("presence") ? "copies and roles" : node.busiestWith(),
          percent(node.before()),
          percent(node.after()),
          String.valueOf(node.gives()),
          String.valueOf(node.takes()));
      if (!node.standstill().isEmpty()) {
        table.note("          no moves: " + node.standstill());
      }
    }
    out.append(table);
    for (PlannedNode node : nodes) {
      Filling filling = node.filling();
      if (filling != null) {
        out.append('\n').append(filling.reason().replace(". ", ".\n")).append('\n');
      }
    }
    if (moves.isEmpty()) {
      out.append("\nNothing would be moved now.\n");
    } else {
      out.append('\n').append(moveTable());
    }
    if (!layout.isEmpty()) {
      out.append("\nGroups, splits and merges:\n");
      layout.forEach(each -> out.append("  ").append(each).append('\n'));
    }
    unreachable.forEach(each -> out.append(each).append('\n'));
    return out.toString();
  }

  private String moveTable() {
    TextTable table =
        new TextTable(
            ">SEGMENT",
            "<MOVE",
            "<FROM",
            "<TO",
            ">SIZE",
            ">GAIN",
            ">COST",
            "<START",
            "<DONE",
            "<DUE");
    for (PlannedMove move : moves) {
      table.row(
          String.valueOf(move.segment()),
          move.copy() ? "copy" : "role",
          StatusText.shortened(move.from()),
          StatusText.shortened(move.to()),
          move.copy() ? Quantity.bytes(move.bytes()) : "",
          fixed(move.gain()),
          fixed(move.cost()),
          time(move.startSeconds()),
          time(move.doneSeconds()),
          time(move.dueSeconds()));
    }
    return table.toString();
  }

  /** Seconds matter only where there are few of them. */
  private static String time(int seconds) {
    int rounded = seconds < 120 ? seconds : seconds / 60 * 60;
    return rounded == 0 ? "now" : "in " + Quantity.time(rounded);
  }

  private static String percent(double fraction) {
    return String.format(Locale.ROOT, "%.1f", 100 * fraction);
  }

  private static String fixed(double share) {
    return String.format(Locale.ROOT, "%.4f", share);
  }
}
