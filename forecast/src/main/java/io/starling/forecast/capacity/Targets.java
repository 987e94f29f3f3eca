package io.starling.forecast.capacity;

import io.starling.forecast.growth.SizeForecast;
import io.starling.forecast.shed.NodeView;
import io.starling.forecast.shed.Policy;
import io.starling.forecast.shed.SegmentView;
import io.starling.forecast.shed.View;
import io.starling.forecast.shed.ZoneRule;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** Chooses the targets of one plan, and accounts for what the plan has already sent to each. */
final class Targets<N extends Comparable<N>> {
  /** As in the shed rule, a copy must leave a twentieth of its target free. */
  private static final double UTILISATION_MAX = 0.95;

  private final Policy policy;
  private final View<N> view;
  private final double z;
  private final TreeMap<N, NodeView<N>> nodes = new TreeMap<>();
  private final TreeMap<N, NodeSpace> spaces = new TreeMap<>();
  private final TreeSet<N> receiving = new TreeSet<>();

  Targets(Policy policy, View<N> view, CapacityInput<N> input, double z) {
    this.policy = policy;
    this.view = view;
    this.z = z;
    for (NodeView<N> node : view.nodes()) {
      nodes.put(node.id(), node);
      if (node.accepts() && !node.distrusted()) {
        spaces.put(node.id(), input.nodes().apply(node.id()));
      }
      if (node.movesIn() > 0) {
        receiving.add(node.id());
      }
    }
    input.queued().forEach(move -> receiving.add(move.to()));
  }

  /** When the usable nodes would be full if data could be divided freely. */
  double clusterFullSeconds() {
    return spaces.values().stream()
        .reduce(NodeSpace::plus)
        .map(all -> all.secondsUntilFull(0))
        .orElse(0.0);
  }

  /** Whether this node trusts its view, and the segment is complete and out of its cooldown. */
  boolean mayLeave(SegmentView<N> segment) {
    return spaces.containsKey(view.self())
        && nodes.keySet().containsAll(segment.members())
        && !segment.pastMoves().isWithin(view.nowMillis(), policy.freeze().toMillis());
  }

  /**
   * Assigns a copy to the node that is emptiest at the goal, of those that last long enough with
   * it.
   */
  Optional<N> assign(
      SegmentView<N> segment, SizeForecast copy, double lastsSecondsMin, double goalSeconds) {
    List<String> taken =
        segment.members().stream()
            .filter(member -> !member.equals(view.self()))
            .map(member -> node(member).zone())
            .toList();
    String own = node(view.self()).zone();
    Optional<Map.Entry<N, NodeSpace>> best =
        spaces.entrySet().stream()
            .filter(each -> accepts(node(each.getKey()), segment))
            .filter(each -> !ZoneRule.costsZone(taken, own, node(each.getKey()).zone()))
            .map(each -> Map.entry(each.getKey(), each.getValue().with(copy)))
            .filter(each -> each.getValue().utilisation(0) <= UTILISATION_MAX)
            .filter(each -> each.getValue().secondsUntilFull(z) >= lastsSecondsMin)
            .min(Comparator.comparingDouble(each -> each.getValue().utilisation(goalSeconds)));
    best.ifPresent(chosen -> spaces.put(chosen.getKey(), chosen.getValue()));
    return best.map(Map.Entry::getKey);
  }

  /** A node takes copies from one sender at a time. */
  boolean isReceiving(N target) {
    return receiving.contains(target);
  }

  private boolean accepts(NodeView<N> node, SegmentView<N> segment) {
    return !segment.members().contains(node.id())
        && !segment.refusedBy().contains(node.id())
        && segment.bytes() <= node.reserveFreeBytes()
        && !isBusy(node.load().cpu(), node.capacity().cpu())
        && !isBusy(node.load().network(), node.capacity().network());
  }

  private boolean isBusy(double load, double capacity) {
    return capacity > 0 && load > policy.nodeThreshold() * capacity;
  }

  private NodeView<N> node(N id) {
    return Objects.requireNonNull(nodes.get(id));
  }
}
