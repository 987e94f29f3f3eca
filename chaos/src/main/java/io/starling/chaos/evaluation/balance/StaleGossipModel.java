package io.starling.chaos.evaluation.balance;

import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.NodeStatus;
import io.starling.gossip.status.Stamp;
import io.starling.node.control.balance.Peer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Delays status reports by an age drawn from {@link StatusAges}. A node never receives an older
 * report than it already has; the first report of a node reaches all others at once.
 */
final class StaleGossipModel {
  private static final int RETAINED_SECONDS = 128;

  private final StatusAges ages;
  private final RandomGenerator random;
  private final @Nullable NodeStatus[][] published;
  private final int[][] receivedSecond;

  StaleGossipModel(int nodes, StatusAges ages, RandomGenerator random) {
    this.ages = ages;
    this.random = random;
    this.published = new @Nullable NodeStatus[RETAINED_SECONDS][nodes];
    this.receivedSecond = new int[nodes][nodes];
  }

  /** Every present node must publish every second. */
  void publish(ModelNode node, NodeReport report, int second) {
    NodeStatus status = new NodeStatus(node.id, new Stamp(1, second + 1L), report);
    if (published[0][node.index] == null) {
      for (int i = 0; i < RETAINED_SECONDS; i++) {
        published[i][node.index] = status;
      }
    }
    published[second % RETAINED_SECONDS][node.index] = status;
  }

  NodeStatus status(int node, int second) {
    return Objects.requireNonNull(published[second % RETAINED_SECONDS][node]);
  }

  /** The latest status that a node has of each peer. */
  List<NodeStatus> seenBy(int self, List<Peer> peers, int second) {
    List<NodeStatus> seen = new ArrayList<>(peers.size());
    for (Peer peer : peers) {
      int other = ModelNode.indexOf(peer.id());
      int age = other == self ? 0 : Math.min(RETAINED_SECONDS - 1, ages.draw(random));
      receivedSecond[self][other] = Math.max(receivedSecond[self][other], second - age);
      seen.add(status(other, receivedSecond[self][other]));
    }
    return seen;
  }
}
