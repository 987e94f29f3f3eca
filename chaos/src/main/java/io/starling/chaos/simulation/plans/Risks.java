package io.starling.chaos.simulation.plans;

import io.starling.forecast.shed.Placement;
import io.starling.node.admin.NodeReport;
import io.starling.node.text.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;

/**
 * What a plan makes worse although each of its moves can be made: what one zone can stop alone, and
 * nodes that have no room for all that comes.
 */
final class Risks {
  private static final List<String> ROOMS = List.of("memory", "disk");

  private final KnownCluster cluster;
  private final List<Step> steps;

  private Risks(KnownCluster cluster, List<Step> steps) {
    this.cluster = cluster;
    this.steps = steps;
  }

  /** A sentence for each, those of zones first. */
  static List<String> of(KnownCluster cluster, List<Step> steps) {
    Risks risks = new Risks(cluster, steps);
    List<String> found = new ArrayList<>(risks.ofZones());
    found.addAll(risks.ofRoom());
    return found;
  }

  private List<String> ofZones() {
    TreeMap<Integer, Placement<String>> last = new TreeMap<>();
    steps.forEach(step -> last.put(step.segment(), step.after()));
    List<String> found = new ArrayList<>();
    last.forEach((segment, after) -> {
      String zone = decisiveZone(after);
      if (!zone.isEmpty() && decisiveZone(before(segment)).isEmpty()) {
        found.add(
            "segment %d would have a majority of its replicas in %s, a single point of failure"
                .formatted(segment, zone));
      }
    });
    return found;
  }

  private Placement<String> before(int segment) {
    return Objects.requireNonNull(cluster.placements().get(segment));
  }

  /** The zone without which no majority is left; empty if there is none. */
  private String decisiveZone(Placement<String> placement) {
    TreeMap<String, Integer> copies = new TreeMap<>();
    for (String member : placement.members()) {
      String zone = cluster.zone(member);
      if (zone != null) {
        copies.merge(zone, 1, Integer::sum);
      }
    }
    return copies.entrySet().stream()
        .filter(zone -> 2 * zone.getValue() >= placement.members().size())
        .map(zone -> zone.getKey())
        .findFirst()
        .orElse("");
  }

  private List<String> ofRoom() {
    TreeMap<String, Long> more = new TreeMap<>();
    for (Step step : steps) {
      more.merge(step.to(), step.bytes(), Long::sum);
      more.merge(step.from(), -step.bytes(), Long::sum);
    }
    List<String> found = new ArrayList<>();
    more.forEach((id, bytes) -> {
      NodeReport node = cluster.nodes().get(id);
      if (node != null && bytes > 0) {
        ROOMS.forEach(room -> ofRoom(node, room, bytes, found));
      }
    });
    return found;
  }

  private static void ofRoom(NodeReport node, String room, long bytes, List<String> found) {
    double capacity = node.load().capacity(room);
    double free = capacity * (1 - node.load().utilisation(room));
    if (capacity > 0 && bytes > free) {
      found.add(
          "%s would grow by %s but has only %s of %s free"
              .formatted(
                  KnownCluster.shortened(node.id()),
                  Quantity.bytes(bytes),
                  Quantity.bytes((long) free),
                  room));
    }
  }
}
