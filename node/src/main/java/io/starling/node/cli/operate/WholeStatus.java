package io.starling.node.cli.operate;

import io.starling.node.admin.AdminClient;
import io.starling.node.admin.LoadReport.MoveTotals;
import io.starling.node.admin.NodeReport;
import io.starling.node.admin.SegmentReport;
import io.starling.node.admin.StatusReport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Completes one node's status with what gossip does not carry: the other nodes' full lists of
 * moves, the learners of their segments, and their transactions in doubt.
 */
final class WholeStatus {
  private WholeStatus() {}

  /** Fetches a node's own status. */
  @FunctionalInterface
  interface Question {
    StatusReport ask(NodeReport node) throws IOException;
  }

  /** Asks at the admin port. */
  static Question atAdminPort(AdminClient entry, boolean withSegments) {
    return node -> entry.at(OneCluster.adminOf(node)).status(withSegments);
  }

  /** Asks only the nodes that know more. One that does not answer keeps its gossiped report. */
  static StatusReport of(StatusReport seen, Question question) {
    List<NodeReport> nodes = new ArrayList<>();
    TreeMap<Integer, List<String>> learners = new TreeMap<>();
    for (NodeReport node : seen.nodes()) {
      nodes.add(knowsMore(node, seen) ? completed(node, question, learners) : node);
    }
    return seen.withInDoubt(inDoubt(seen, question))
        .with(
            nodes,
            seen.segments().stream()
                .map(each ->
                    each.withLearners(learners.getOrDefault(each.segment(), each.learners())))
                .toList());
  }

  /** Transactions stay in doubt only while a segment is unavailable. */
  private static List<StatusReport.InDoubtReport> inDoubt(StatusReport seen, Question question) {
    List<StatusReport.InDoubtReport> all = new ArrayList<>(seen.inDoubt());
    for (NodeReport node : seen.nodes()) {
      if (!seen.ready() && !node.id().equals(seen.nodeId())) {
        try {
          all.addAll(question.ask(node).inDoubt());
        } catch (IOException unanswered) {
          // The rest of the status is still of use.
        }
      }
    }
    return all;
  }

  /** A node without moves has no learners. */
  private static boolean knowsMore(NodeReport node, StatusReport seen) {
    MoveTotals totals = node.load().moveTotals();
    boolean mayHaveLearners =
        !seen.segments().isEmpty() && totals.underWay() + totals.onProbation() > 0;
    return !node.id().equals(seen.nodeId()) && (node.load().omitsMoves() || mayHaveLearners);
  }

  private static NodeReport completed(
      NodeReport node, Question question, SortedMap<Integer, List<String>> learners) {
    try {
      StatusReport own = question.ask(node);
      for (SegmentReport segment : own.segments()) {
        if (segment.primary().equals(node.id())) {
          learners.put(segment.segment(), segment.learners());
        }
      }
      return own.nodes().stream()
          .filter(each -> each.id().equals(node.id()))
          .findFirst()
          .map(each -> node.withLoad(node.load().withMovesOf(each.load())))
          .orElse(node);
    } catch (IOException unanswered) {
      return node;
    }
  }
}
