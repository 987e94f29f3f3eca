package io.starling.chaos.simulation.cluster;

import io.starling.antientropy.copy.KeyTally;
import io.starling.antientropy.copy.SegmentCopy;
import io.starling.chaos.simulation.check.InvariantViolatedException;
import io.starling.chaos.simulation.check.PageAudit;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.replication.Replica;
import io.starling.storage.id.NodeId;
import io.starling.storage.keyspace.DatabaseMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Whether a cluster is as it should be when nothing is wrong (I6). */
public final class Health {
  /**
   * What is wrong, and with which segment.
   *
   * @param what in words, which are put together when somebody wants to read them
   */
  public record Complaint(int segment, Supplier<String> what) {}

  private final Cluster cluster;

  public Health(Cluster cluster) {
    this.cluster = cluster;
  }

  /**
   * Why the data of the cluster is not on all members it should be on.
   *
   * @return null if it is
   */
  public @Nullable Complaint whyNotInSync() {
    for (Configuration latest : latest()) {
      Complaint complaint = whyNotInSync(latest);
      if (complaint != null) {
        return complaint;
      }
    }
    return null;
  }

  /**
   * Why the cluster is not whole and at rest; to be asked when nobody writes.
   *
   * @return null if it is
   */
  public @Nullable Complaint whyNotWhole() {
    for (Configuration latest : latest()) {
      Complaint complaint = whyNotInSync(latest);
      complaint = complaint == null ? whyNotEqual(latest) : complaint;
      if (complaint != null) {
        return complaint;
      }
    }
    Complaint complaint = whyIsRoomGranted();
    return complaint == null ? whyNotOneTime() : complaint;
  }

  /** A clock may still be wrong, and a wrong one may have prevailed (I46). */
  private @Nullable Complaint whyNotOneTime() {
    if (!cluster.character().keepsClocksRight()) {
      return null;
    }
    LongSummaryStatistics errors =
        cluster.machines().stream()
            .filter(machine -> machine.process() != null)
            .mapToLong(machine -> machine.time().errorMillis())
            .summaryStatistics();
    long apartMillis = errors.getMax() - errors.getMin();
    return apartMillis <= MachineTime.OFF_MILLIS
        ? null
        : new Complaint(
            InvariantViolatedException.NO_SEGMENT,
            () -> "nodes use times that are " + apartMillis + " ms apart");
  }

  /** What large requests have left behind (I37); null if nothing. */
  public @Nullable String leftOfLargeRequests() {
    for (Machine machine : cluster.machines()) {
      NodeProcess process = machine.process();
      if (process != null && process.transactions().heldBytes() != 0) {
        return machine + " holds " + process.transactions().heldBytes() + " bytes of its budget";
      }
    }
    for (Configuration latest : latest()) {
      Replica primary = cluster.replica(latest.primary(), latest.segment());
      SegmentCopy copy = primary == null ? null : primary.copy();
      KeyTally staged = new KeyTally();
      if (copy != null) {
        copy.census().addTo(staged, DatabaseMap.STAGING_SPACE);
      }
      if (staged.keys() > 0) {
        return "segment " + latest.segment() + " holds " + staged.keys() + " staged files";
      }
    }
    return null;
  }

  /** Whether all garbage is freed, so that every primary's pages could be checked. */
  public boolean auditPages() {
    return latest().stream()
        .allMatch(latest -> {
          Replica primary = cluster.replica(latest.primary(), latest.segment());
          SegmentCopy copy = primary != null && primary.isServing() ? primary.copy() : null;
          return copy != null && PageAudit.check(latest.segment(), copy);
        });
  }

  private @Nullable Complaint whyIsRoomGranted() {
    for (Machine machine : cluster.machines()) {
      NodeProcess process = machine.process();
      if (process != null && process.control().controller().mover().movesIn() > 0) {
        return new Complaint(
            InvariantViolatedException.NO_SEGMENT, () -> "a reservation remains on " + machine);
      }
    }
    return null;
  }

  private List<Configuration> latest() {
    return cluster.witness().configurations().latest();
  }

  private @Nullable Complaint whyNotInSync(Configuration latest) {
    if (latest.members().size() != cluster.character().replicas()) {
      return new Complaint(latest.segment(), () -> latest + ": not at the replication factor");
    }
    for (NodeId member : latest.members()) {
      Replica replica = cluster.replica(member, latest.segment());
      if (replica == null) {
        return new Complaint(latest.segment(), () -> latest + ": " + member + " is not running");
      }
      if (!replica.configuration().equals(latest)) {
        return new Complaint(
            latest.segment(),
            () -> latest + ": " + member + " knows only " + replica.configuration());
      }
      if (replica.isWedged() || replica.marks().suspect() || !replica.marks().isComplete()) {
        return new Complaint(
            latest.segment(), () -> latest + ": " + member + " is wedged, suspect or incomplete");
      }
    }
    Replica primary = cluster.replica(latest.primary(), latest.segment());
    return primary != null && primary.isServing() && primary.isFullyInSync()
        ? null
        : new Complaint(
            latest.segment(),
            () -> latest + ": the primary is not serving or has lagging replicas");
  }

  private @Nullable Complaint whyNotEqual(Configuration latest) {
    long root = rootOf(latest.primary(), latest.segment());
    for (NodeId member : latest.members()) {
      if (rootOf(member, latest.segment()) != root) {
        return new Complaint(
            latest.segment(), () -> latest + ": the copy of " + member + " differs");
      }
    }
    for (Machine machine : cluster.machines()) {
      if (!machine.stay().isHere()) {
        continue;
      }
      if (machine.stay().isLeaving() && latest.hasMember(machine.id())) {
        return new Complaint(
            latest.segment(), () -> latest + ": a copy remains on draining node " + machine);
      }
      Replica replica = cluster.replica(machine.id(), latest.segment());
      if (replica == null || !replica.configuration().equals(latest)) {
        return new Complaint(
            latest.segment(), () -> latest + ": configuration not known to  " + machine);
      }
      if (replica.copy() != null && !replica.isMember()) {
        return new Complaint(latest.segment(), () -> latest + ": a copy is left at " + machine);
      }
    }
    return null;
  }

  private long rootOf(NodeId node, int segment) {
    Replica replica = cluster.replica(node, segment);
    SegmentCopy copy = replica == null ? null : replica.copy();
    return copy == null ? 0 : copy.root();
  }
}
