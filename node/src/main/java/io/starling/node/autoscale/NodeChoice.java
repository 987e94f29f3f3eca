package io.starling.node.autoscale;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Chooses where to add a node and which one to remove, so that the zones stay even. */
final class NodeChoice {
  private NodeChoice() {}

  /** The zone with the fewest nodes, counting pending starts. */
  static String zoneToGrow(AutoscaleSettings settings, Fleet fleet, Observation cluster) {
    SortedMap<String, Integer> sizes = zoneSizes(cluster);
    fleet.pending().forEach(start -> sizes.merge(start.zone(), 1, Integer::sum));
    Collection<String> zones = settings.zones().isEmpty() ? sizes.keySet() : settings.zones();
    return Collections.min(zones, Comparator.comparingInt(zone -> sizes.getOrDefault(zone, 0)));
  }

  /** The newest unprotected node of the largest zone. Never one whose zone the replicas need. */
  static Optional<Machine> toRemove(
      AutoscaleSettings settings, AutoscaleState state, Observation cluster) {
    SortedMap<String, Integer> sizes = zoneSizes(cluster);
    boolean spareZone = sizes.size() > cluster.advice().replicas();
    List<Machine> byAge = state.fleet().known().stream().map(Fleet.Known::machine).toList();
    return cluster.members().stream()
        .filter(member -> !isProtected(settings, member.machine()) && !member.contact())
        .map(Observation.Member::machine)
        .filter(node -> spareZone || sizes.getOrDefault(node.zone(), 0) > 1)
        .max(
            Comparator.comparing((Machine node) -> !node.id().equals(state.cancelled()))
                .thenComparingInt(node -> sizes.getOrDefault(node.zone(), 0))
                .thenComparingInt(byAge::indexOf));
  }

  static boolean isProtected(AutoscaleSettings settings, Machine node) {
    return settings.keep().stream().anyMatch(node::matches);
  }

  private static SortedMap<String, Integer> zoneSizes(Observation cluster) {
    SortedMap<String, Integer> sizes = new TreeMap<>();
    cluster
        .members()
        .forEach(member ->
            sizes.merge(
                member.machine().zone(),
                member.counts() && !member.maintenance() ? 1 : 0,
                Integer::sum));
    return sizes;
  }
}
