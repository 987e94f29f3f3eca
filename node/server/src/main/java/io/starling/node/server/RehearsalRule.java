package io.starling.node.server;

import io.starling.gossip.status.NodeReport;
import java.util.List;
import java.util.Optional;

/** Decides whether a node may spend time on a {@link Rehearsal}. */
final class RehearsalRule {
  /** A cold node serves fewer commands a second in time, and is warmed by them. */
  private static final double COMMANDS_MIN = 2_000;

  /** With fewer, little would be compiled, and copies and acknowledgements would wait. */
  private static final double FREE_CORES_MIN = 0.5;

  private static final double PEER_CPU_MAX = 0.8;

  /** Of memory and of disk: several times what the scratch cluster takes. */
  private static final long SPARE_BYTES_MIN = 1L << 30;

  private static final long SPARE_HEAP_BYTES_MIN = 256L << 20;

  private RehearsalRule() {}

  /**
   * What the node knows of itself and its cluster.
   *
   * @param peers the reports of the other nodes
   */
  record Situation(int roles, int underReplicated, List<NodeReport> peers, Spare spare) {}

  /** Bytes that the node does not use. */
  record Spare(long memory, long heap, long disk) {}

  /**
   * Whether a rehearsal pays. Asked once, since both figures swing while a node is filled.
   *
   * @param freeCores those within the node's quota that no other process uses
   */
  static boolean isWorthwhile(List<NodeReport> peers, double freeCores) {
    double commands = peers.stream().mapToDouble(NodeReport::operationsPerSecond).sum();
    return commands / (peers.size() + 1) >= COMMANDS_MIN && freeCores >= FREE_CORES_MIN;
  }

  /** Why a rehearsal must not begin or go on; empty if it may. */
  static Optional<String> obstacle(Situation now) {
    if (now.roles() > 0) {
      return Optional.of("this node has a primary role");
    }
    if (now.underReplicated() > 0) {
      return Optional.of("segments lack copies");
    }
    if (now.peers().stream().anyMatch(RehearsalRule::needsRelief)) {
      return Optional.of("another node is overloaded or leaving");
    }
    Spare spare = now.spare();
    boolean hasRoom =
        Math.min(spare.memory(), spare.disk()) >= SPARE_BYTES_MIN
            && spare.heap() >= SPARE_HEAP_BYTES_MIN;
    return hasRoom ? Optional.empty() : Optional.of("memory or disk space is short");
  }

  private static boolean needsRelief(NodeReport peer) {
    return peer.leave().isLeaving() || peer.utilisation().cpu() > PEER_CPU_MAX;
  }
}
