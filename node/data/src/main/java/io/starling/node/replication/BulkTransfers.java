package io.starling.node.replication;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.antientropy.sync.SyncFailure;
import io.starling.antientropy.sync.SyncMessage;
import io.starling.antientropy.sync.SyncMessage.BulkOffer;
import io.starling.antientropy.sync.SyncMessage.BulkProgress;
import io.starling.antientropy.sync.SyncMessage.SyncAbort;
import io.starling.antientropy.sync.SyncProgress;
import io.starling.storage.entry.Version;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A primary's side of the bulk transfers to its learners: it chooses the sender and waits for the
 * end. After a failure it sends the copy itself, and after a second one it leaves the copy to a
 * session.
 */
final class BulkTransfers {
  private static final int FAILURES_MAX = 2;

  /** Hears once of the end of each transfer. */
  interface Listener {
    /**
     * @param bytes that the learner has confirmed
     * @param failure null if its copy can be compared now
     */
    void ended(FollowerProgress learner, long bytes, @Nullable SyncFailure failure);
  }

  private record Transfer(FollowerProgress learner, BulkProgress progress, long heardAtNanos) {}

  private final ReplicaState replica;
  private final ReplicaContext context;
  private final ProgressTracker followers;
  private final Listener listener;
  private final BulkSender sender;
  private final TreeMap<NodeId, Transfer> transfers = new TreeMap<>();
  private final TreeMap<NodeId, Integer> failures = new TreeMap<>();

  BulkTransfers(
      ReplicaState replica, ReplicaContext context, ProgressTracker followers, Listener listener) {
    this.replica = replica;
    this.context = context;
    this.followers = followers;
    this.listener = listener;
    this.sender = new BulkSender(replica, context);
  }

  /**
   * Offers the copy to a learner that gets all writes after the marker; false if a session must do.
   */
  boolean begin(FollowerProgress learner, Version marker) {
    int failed = failures.getOrDefault(learner.node(), 0);
    if (replica.configuration().featureLevel() < FeatureLevel.ELASTIC || failed >= FAILURES_MAX) {
      return false;
    }
    SegmentCopy copy = replica.ownCopy();
    NodeId from = failed == 0 ? preferredSender() : context.self();
    long id = context.nextId();
    transfers.put(
        learner.node(),
        new Transfer(learner, new BulkProgress(id, 0, 0, /* done= */ false), context.nanos()));
    context
        .output()
        .send(
            learner.node(),
            replica.syncMessage(new BulkOffer(id, from, marker, copy.floor(), copy.extent())));
    return true;
  }

  private NodeId preferredSender() {
    List<NodeId> inSync = followers.equalMembers();
    for (NodeId node : context.preferredSenders()) {
      if (inSync.contains(node) && context.peers().isReachable(node, context.nanos())) {
        return node;
      }
    }
    return context.self();
  }

  void receive(NodeId learner, SyncMessage message) {
    Transfer transfer = transfers.get(learner);
    if (transfer == null || transfer.progress().syncId() != message.syncId()) {
      return;
    }
    sender.receive(learner, message);
    if (message instanceof SyncAbort abort) {
      finish(transfer, abort.reason());
    } else if (message instanceof BulkProgress progress) {
      Transfer updated = new Transfer(transfer.learner(), progress, context.nanos());
      transfers.put(learner, updated);
      if (progress.done()) {
        finish(updated, null);
      }
    }
  }

  /** How far a learner has come; nowhere if it has no transfer. */
  SyncProgress progress(NodeId learner) {
    Transfer transfer = transfers.get(learner);
    if (transfer == null) {
      return SyncProgress.NONE;
    }
    double part = transfer.progress().entries() / (replica.ownCopy().extent().entries() + 1.0);
    return new SyncProgress(transfer.progress().bytes(), Math.min(1, part), /* comparing= */ false);
  }

  void tick() {
    if (!transfers.isEmpty()) {
      long overdue = context.nanos() - context.settings().sync().waitNanos();
      abort(transfer -> overdue - transfer.heardAtNanos() >= 0, SyncFailure.TIMED_OUT);
      sender.tick();
    }
  }

  void cancel(NodeId learner) {
    abort(transfer -> transfer.learner().node().equals(learner), SyncFailure.CANCELLED);
  }

  /** The node is no learner any more, so its failures do not count against a later move. */
  void forget(NodeId learner) {
    failures.remove(learner);
  }

  boolean isFilling(NodeId learner) {
    return transfers.containsKey(learner);
  }

  /** The epoch is over. */
  void end() {
    abort(transfer -> true, SyncFailure.CANCELLED);
  }

  private void abort(Predicate<Transfer> which, SyncFailure reason) {
    for (Transfer transfer : List.copyOf(transfers.values())) {
      if (which.test(transfer)) {
        context
            .output()
            .send(
                transfer.learner().node(),
                replica.syncMessage(new SyncAbort(transfer.progress().syncId(), reason)));
        finish(transfer, reason);
      }
    }
  }

  private void finish(Transfer transfer, @Nullable SyncFailure failure) {
    NodeId learner = transfer.learner().node();
    transfers.remove(learner);
    sender.cancel(learner);
    if (failure != null
        && failure != SyncFailure.TARGET_BUSY
        && failure != SyncFailure.NOT_ADMITTED) {
      failures.merge(learner, 1, Integer::sum);
    }
    listener.ended(transfer.learner(), transfer.progress().bytes(), failure);
  }
}
