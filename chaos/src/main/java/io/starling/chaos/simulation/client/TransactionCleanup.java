package io.starling.chaos.simulation.client;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.InvariantViolatedException;
import io.starling.chaos.simulation.cluster.Cluster;
import io.starling.chaos.simulation.cluster.NodeProcess;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.command.reply.Reply;
import io.starling.node.replication.Replica;
import io.starling.node.transaction.driver.TransactionDriver;
import io.starling.storage.id.NodeId;
import io.starling.storage.keyspace.TransactionRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks that transactions leave nothing behind (I23). To be created when the cluster is whole and
 * its clients have stopped.
 */
public final class TransactionCleanup {
  /** A driver whose client has given up may go on for half of this. */
  private static final Duration CLEANUP_MAX = TransactionDriver.DEADLINE.multipliedBy(2);

  private final Cluster cluster;
  private final long deadlineNanos;

  /** The driver of the probe in progress. A stop that was announced earlier may still end it. */
  private @Nullable NodeProcess prober;

  private boolean unlocked;

  public TransactionCleanup(Cluster cluster) {
    this.cluster = cluster;
    this.deadlineNanos = cluster.queue().nowNanos() + CLEANUP_MAX.toNanos();
  }

  /**
   * Whether no participant's record is left and all segments could be locked whole; throws if that
   * is overdue.
   */
  public boolean isComplete() {
    List<TransactionRecord> records = records(/* keptForDrivers= */ false);
    if (cluster.queue().nowNanos() > deadlineNanos) {
      throw new InvariantViolatedException(
          Invariant.I23,
          InvariantViolatedException.NO_SEGMENT,
          records.isEmpty()
              ? "a lock remains"
              : records.size() + " records remain, such as " + records.getFirst());
    }
    if (!unlocked && !isProbing()) {
      probe();
    }
    return unlocked && records.isEmpty();
  }

  /** Whether the records kept for drivers are gone too. */
  public boolean leavesNoRecord() {
    return records(/* keptForDrivers= */ true).isEmpty();
  }

  private boolean isProbing() {
    return prober != null
        && cluster.machines().stream().anyMatch(machine -> machine.process() == prober);
  }

  private void probe() {
    NodeId node = cluster.witness().configurations().latest().getFirst().primary();
    NodeProcess process = cluster.machines().get(cluster.indexOf(node)).process();
    if (process == null) {
      return;
    }
    prober = process;
    process.drive(runner ->
        runner.atOneInstant(
            RequestRouting.words("GET probe"),
            (reply, segments) -> {
              prober = null;
              unlocked = reply instanceof Reply.Array;
            }));
  }

  private List<TransactionRecord> records(boolean keptForDrivers) {
    List<TransactionRecord> records = new ArrayList<>();
    for (Configuration latest : cluster.witness().configurations().latest()) {
      Replica primary = cluster.replica(latest.primary(), latest.segment());
      SegmentCopy copy = primary == null ? null : primary.copy();
      if (copy != null) {
        records.addAll(copy.census().intents());
        // Each primary keeps those for drivers for a fixed time, so moves prolong their life.
        copy.census().records(TransactionRecord.Kind.COMMIT).stream()
            .filter(commit -> keptForDrivers || commit.peer() != latest.segment())
            .forEach(records::add);
      }
    }
    return records;
  }
}
