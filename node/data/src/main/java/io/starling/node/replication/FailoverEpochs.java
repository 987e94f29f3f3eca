package io.starling.node.replication;

import io.starling.gossip.agreement.Configuration;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the epochs that are opened after a restore of all disks above those in any snapshot
 * (docs/design/rollbacks.md#epochs). A process cannot tell a restore from a restart. So until it
 * has seen a primary at work, it skips epochs, and leads only one that it has proposed itself.
 */
final class FailoverEpochs {
  private final Supplier<Duration> diskAge;
  private boolean hasSeenPrimary;
  private @Nullable Configuration proposed;

  FailoverEpochs(Supplier<Duration> diskAge) {
    this.diskAge = diskAge;
  }

  /** A running process leads the known epoch, so that one and all later ones are safe. */
  void sawPrimary() {
    hasSeenPrimary = true;
  }

  /** The configuration to propose in a failover. */
  Configuration propose(Configuration known, NodeId primary) {
    Configuration next =
        hasSeenPrimary ? known.withPrimary(primary) : known.afterRestart(primary, diskAge.get());
    proposed = next;
    return next;
  }

  void adopted(Configuration decided) {
    hasSeenPrimary |= decided.equals(proposed);
  }

  /** Whether the primary of this configuration may open it, if it is this process. */
  boolean mayLead(Configuration known) {
    return hasSeenPrimary || !known.skipsAfterRestart();
  }
}
