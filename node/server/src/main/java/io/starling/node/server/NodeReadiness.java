package io.starling.node.server;

import io.starling.node.admin.Readiness;
import java.util.List;
import java.util.function.BooleanSupplier;

/** A node is ready when it has the catalog, which logins need, and its segments are ready. */
record NodeReadiness(BooleanSupplier hasCatalog, Readiness segments) implements Readiness {
  @Override
  public List<String> obstacles() {
    return hasCatalog.getAsBoolean()
        ? segments.obstacles()
        : List.of("waiting for the catalog of ACL users");
  }
}
