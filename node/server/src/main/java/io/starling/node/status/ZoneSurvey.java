package io.starling.node.status;

import io.starling.gossip.status.LoadReport;
import io.starling.node.admin.ZoneReport;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeSet;

/**
 * Works out whether the cluster would survive the loss of each zone.
 *
 * @param zones of the live nodes
 * @param loads of those that have reported
 * @param segments the members of each
 */
record ZoneSurvey(
    SortedMap<NodeId, String> zones,
    SortedMap<NodeId, LoadReport> loads,
    Collection<List<NodeId>> segments) {

  /** Empty unless there are several zones. */
  List<ZoneReport> reports() {
    TreeSet<String> names = new TreeSet<>(zones.values());
    int nodesMax = names.stream().mapToInt(this::nodesIn).max().orElse(0);
    return names.size() < 2
        ? List.of()
        : names.stream().map(zone -> report(zone, nodesMax)).toList();
  }

  private ZoneReport report(String zone, int nodesMax) {
    int nodes = nodesIn(zone);
    int closed = (int) segments.stream().filter(members -> needs(members, zone)).count();
    double cpu = cpuWithout(zone);
    List<String> warnings = new ArrayList<>();
    if (closed > 0) {
      warnings.add(
          "Without zone %s, %d of the segments would have no majority.".formatted(zone, closed));
    }
    if (cpu > 1) {
      warnings.add(
          "Without zone %s, the load would need %d%% of the remaining CPU."
              .formatted(zone, Math.round(100 * cpu)));
    }
    if (nodes < nodesMax) {
      warnings.add(
          "Zone %s has fewer nodes than another (%d against %d), so each may hold more data."
              .formatted(zone, nodes, nodesMax));
    }
    return new ZoneReport(zone, nodes, closed, cpu, warnings);
  }

  private int nodesIn(String zone) {
    return Collections.frequency(zones.values(), zone);
  }

  private boolean needs(List<NodeId> members, String zone) {
    int left = 0;
    for (NodeId member : members) {
      left += zones.getOrDefault(member, zone).equals(zone) ? 0 : 1;
    }
    return 2 * left <= members.size();
  }

  /** The work of the zone's backups counts too, since their copies would be replaced. */
  private double cpuWithout(String zone) {
    double used = 0;
    double capacity = 0;
    for (var node : zones.entrySet()) {
      LoadReport load = loads.getOrDefault(node.getKey(), LoadReport.UNKNOWN);
      boolean remains = !node.getValue().equals(zone);
      used += (remains ? load.used() : load.movable()).cpu();
      capacity += remains ? load.capacity().cpu() : 0;
    }
    return capacity > 0 ? used / capacity : 0;
  }
}
