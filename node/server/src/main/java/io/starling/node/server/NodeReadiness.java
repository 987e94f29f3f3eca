package io.starling.node.server;

import io.starling.node.admin.Readiness;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * A node is ready when it has the catalog, which logins need, its segments are ready, and it can
 * name a master to Sentinel clients.
 */
record NodeReadiness(BooleanSupplier hasCatalog, Readiness segments, BooleanSupplier hasMaster)
    implements Readiness {
  @Override
  public List<String> obstacles() {
    if (!hasCatalog.getAsBoolean()) {
      return List.of("waiting for the catalog of ACL users");
    }
    List<String> obstacles = segments.obstacles();
    return obstacles.isEmpty() && !hasMaster.getAsBoolean()
        ? List.of("no master is known yet for Sentinel clients")
        : obstacles;
  }
}
