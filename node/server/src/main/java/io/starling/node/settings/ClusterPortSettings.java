package io.starling.node.settings;

import java.time.Duration;

/**
 * How the cluster port presents the cluster.
 *
 * @param scanWindow how long SCAN includes a segment after its primary role left this node
 * @param tls whether the client ports use TLS
 */
public record ClusterPortSettings(ReplicaListing replicas, Duration scanWindow, boolean tls) {
  /** Whether CLUSTER SLOTS lists replicas. */
  public enum ReplicaListing {
    AUTO,
    ALWAYS,
    NEVER
  }

  public ClusterPortSettings {
    Range.check(Setting.CLUSTER_SCAN_WINDOW, scanWindow, Duration.ZERO, Duration.ofHours(24));
  }
}
