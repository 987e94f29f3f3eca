package io.starling.node.cli.demo;

import io.starling.node.cli.demo.ClusterObserver.Decision;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Follows the primary roles that move for one kind of reason, from its creation on. */
final class MoveWatch {
  private final ClusterObserver cluster;
  private final Narrator narrator;
  private final String kind;
  private final List<String> before;
  private final Set<Integer> reportedMoves = new TreeSet<>();
  private final Set<String> reportedReasons = new TreeSet<>();

  MoveWatch(ClusterObserver cluster, Narrator narrator, String kind) throws IOException {
    this.cluster = cluster;
    this.narrator = narrator;
    this.kind = kind;
    this.before = cluster.primaries();
  }

  /** Prints the moves that it has not printed yet, and returns the number of all. */
  int report() throws IOException {
    List<String> now = cluster.primaries();
    if (now.equals(before)) {
      return 0;
    }
    List<Decision> moves = PeakChecks.moves(kind, cluster.decisions(), before, now);
    for (Decision move : moves) {
      if (reportedReasons.add(move.reason())) {
        narrator.say("Decision:  " + move.reason());
      }
      if (reportedMoves.add(move.segment())) {
        narrator.say(
            "Moved:     primary of segment %d, from %s to %s"
                .formatted(
                    move.segment(),
                    cluster.name(move.node()),
                    cluster.name(now.get(move.segment()))));
      }
    }
    return moves.size();
  }
}
