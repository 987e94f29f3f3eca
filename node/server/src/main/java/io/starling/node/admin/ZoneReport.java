package io.starling.node.admin;

import java.util.List;

/**
 * What the loss of a zone would mean now.
 *
 * @param nodes its live nodes
 * @param segmentsClosed the segments that would have no majority left
 * @param cpuWithout the part of the other zones' CPU capacity that the present load would take
 * @param warnings sentences for people; empty if the cluster would survive, and no zone is larger
 */
public record ZoneReport(
    String zone, int nodes, int segmentsClosed, double cpuWithout, List<String> warnings) {
  public ZoneReport {
    warnings = List.copyOf(warnings);
  }
}
