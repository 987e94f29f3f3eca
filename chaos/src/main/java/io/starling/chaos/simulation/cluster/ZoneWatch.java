package io.starling.chaos.simulation.cluster;

import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.InvariantViolatedException;
import io.starling.gossip.agreement.Configuration;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;

/** Checks that the automatic moves of one process keep their segments' zones (I47). */
final class ZoneWatch {
  /** A controller takes up news within a second, which is at most this many of its ticks. */
  private static final int TICKS_TO_REACT = 6;

  private final Function<NodeId, String> zones;
  private final TreeMap<NodeId, Integer> soundTicks = new TreeMap<>();

  ZoneWatch(Function<NodeId, String> zones) {
    this.zones = zones;
  }

  /**
   * @param sound the nodes that this process sees, and that neither leave nor have a slow disk
   */
  void tick(List<NodeId> sound) {
    soundTicks.keySet().retainAll(sound);
    sound.forEach(node -> soundTicks.merge(node, 1, Integer::sum));
  }

  void moves(Configuration from, List<NodeId> to) {
    List<NodeId> owed =
        from.members().stream()
            .filter(node -> soundTicks.getOrDefault(node, 0) > TICKS_TO_REACT)
            .toList();
    if (zoneCount(to) < zoneCount(owed)) {
      throw new InvariantViolatedException(
          Invariant.I47, from.segment(), "%s is to move to %s".formatted(from, to));
    }
  }

  private long zoneCount(List<NodeId> nodes) {
    return nodes.stream().map(zones).distinct().count();
  }
}
