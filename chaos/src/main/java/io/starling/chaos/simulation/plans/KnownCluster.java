package io.starling.chaos.simulation.plans;

import io.starling.forecast.shed.Placement;
import io.starling.node.admin.NodeHealth;
import io.starling.node.admin.NodeReport;
import io.starling.node.admin.SegmentReport;
import io.starling.node.admin.StatusReport;
import io.starling.node.cli.CommandFailedException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A cluster as one of its nodes tells of it. */
final class KnownCluster {
  /** As many digits of an id as {@code starling status} shows. */
  private static final int DIGITS = 8;

  private final TreeMap<String, NodeReport> nodes = new TreeMap<>();
  private final TreeMap<Integer, Placement<String>> placements = new TreeMap<>();
  private final int replicas;

  KnownCluster(StatusReport status) {
    status.nodes().stream()
        .filter(node -> node.health() != NodeHealth.GONE)
        .forEach(node -> nodes.put(node.id(), node));
    for (SegmentReport segment : status.segments()) {
      placements.put(segment.segment(), new Placement<>(segment.primary(), segment.members()));
    }
    this.replicas =
        placements.values().stream().mapToInt(each -> each.members().size()).max().orElse(1);
  }

  /** What people call a node. */
  static String shortened(String id) {
    return id.substring(0, Math.min(DIGITS, id.length()));
  }

  /** Copies that a segment is to have: as many as the one has that has most. */
  int replicas() {
    return replicas;
  }

  /** The nodes that are there, by id. */
  SortedMap<String, NodeReport> nodes() {
    return Collections.unmodifiableSortedMap(nodes);
  }

  /** Where each segment is. */
  SortedMap<Integer, Placement<String>> placements() {
    return Collections.unmodifiableSortedMap(placements);
  }

  /** Whether a segment has all its copies, on nodes that are there. */
  boolean isWhole(Placement<String> placement) {
    return placement.members().size() == replicas
        && nodes.keySet().containsAll(placement.members());
  }

  /** The id of the one node that is called so. */
  String called(String name) throws CommandFailedException {
    List<String> found = new ArrayList<>();
    if (name.length() >= DIGITS) {
      String digits = name.toLowerCase(Locale.ROOT);
      nodes.keySet().stream().filter(id -> id.startsWith(digits)).forEach(found::add);
    }
    if (found.size() == 1) {
      return found.getFirst();
    }
    throw new CommandFailedException(
        "%s \"%s\"; live nodes: %s"
            .formatted(
                found.isEmpty() ? "no live node matches" : "several nodes match",
                name,
                String.join(", ", nodes.keySet().stream().map(KnownCluster::shortened).toList())));
  }

  /** Where a node stands; null if nobody has said. */
  @Nullable String zone(String id) {
    NodeReport node = nodes.get(id);
    return node == null || node.zone().isEmpty() ? null : node.zone();
  }

  /** What a copy takes that nobody has measured: as much as the others on its node. */
  long bytesOfACopy(String holder) {
    NodeReport node = nodes.get(holder);
    return node == null ? 0 : node.memoryBytes() / Math.max(1, node.copies());
  }
}
