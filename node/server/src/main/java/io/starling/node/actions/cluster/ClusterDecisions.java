package io.starling.node.actions.cluster;

import io.starling.node.control.balance.DecisionLog;
import io.starling.node.rpc.PeerAction;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The latest decisions of all nodes, newest first. */
record ClusterDecisions(NodeId self, DecisionLog log) {
  private static final int DECISIONS_MAX = 200;

  /** Every move leaves a note, and these would displace the decisions behind them. */
  private static final int NOTES_MAX = 50;

  /** The data of {@code /api/cluster/decisions}, and one node's part of it. */
  public record Report(List<Row> decisions) {}

  /** A {@link DecisionLog.Entry} and the node that logged it. */
  public record Row(
      long atMillis,
      String node,
      int segment,
      String kind,
      String what,
      String reason,
      String terms) {}

  Report localPart() {
    return latest(log.entries().reversed().stream().map(this::row));
  }

  private Row row(DecisionLog.Entry entry) {
    return new Row(
        entry.atMillis(),
        self.toHex(),
        entry.segment(),
        entry.reason().kind().label(),
        entry.what(),
        entry.reason().sentence(),
        entry.terms());
  }

  static CompletableFuture<Snapshot> build(ClusterCalls calls) {
    return calls
        .gather(calls.nodes(), PeerAction.DECISIONS, Map.of(), Report.class)
        .thenApply(replies -> Snapshot.of(merge(replies.parts().values()), replies.missing()));
  }

  private static Report merge(Collection<Report> parts) {
    return latest(parts.stream().flatMap(part -> part.decisions().stream()));
  }

  static Report latest(Stream<Row> rows) {
    List<Row> kept = new ArrayList<>();
    int notes = 0;
    for (Row row : rows.sorted(Comparator.comparingLong(Row::atMillis).reversed()).toList()) {
      if (kept.size() < DECISIONS_MAX && (!row.reason().isEmpty() || ++notes <= NOTES_MAX)) {
        kept.add(row);
      }
    }
    return new Report(kept);
  }
}
