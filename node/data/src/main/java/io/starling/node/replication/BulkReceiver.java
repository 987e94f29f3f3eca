package io.starling.node.replication;

import io.starling.antientropy.copy.DetachedCopy;
import io.starling.antientropy.sync.BulkTarget;
import io.starling.antientropy.sync.SyncChannel;
import io.starling.antientropy.sync.SyncFailure;
import io.starling.antientropy.sync.SyncMessage;
import io.starling.antientropy.sync.SyncMessage.BulkOffer;
import io.starling.antientropy.sync.SyncMessage.SyncAbort;
import io.starling.antientropy.sync.SyncMessage.SyncFrameReceived;
import io.starling.antientropy.sync.SyncOutcome;
import io.starling.antientropy.sync.SyncOutput;
import io.starling.node.replication.protocol.PreparedLoad;
import io.starling.node.replication.protocol.ReplicaMessage.Append;
import io.starling.node.replication.protocol.ReplicaMessage.Appended;
import io.starling.storage.id.NodeId;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A learner's side of one bulk transfer (docs/design/anti-entropy.md#bulk-transfers). The replica
 * has no copy until it ends. If the stream breaks after most entries, they are kept and a session
 * sends the rest.
 */
final class BulkReceiver {
  /** Reports to the primary within the time that it waits for one. */
  private static final int REPORTS_PER_WAIT = 20;

  private final ReplicaState replica;
  private final ReplicaContext context;
  private final NodeId primary;
  private final BulkOffer offer;
  private final BulkTarget target;
  private final Runnable ended;
  private @Nullable PreparedLoad file;
  private boolean discarded;
  private long chargedBytes;
  private long reportAtNanos;

  /**
   * @param ended runs once, when the replica may get a copy by other means again
   */
  BulkReceiver(ReplicaState replica, ReplicaContext context, BulkOffer offer, Runnable ended) {
    this.replica = replica;
    this.context = context;
    this.primary = replica.configuration().primary();
    this.offer = offer;
    this.ended = ended;
    this.reportAtNanos = context.nanos();
    this.target =
        new BulkTarget(
            new SyncChannel(offer.syncId(), context.settings().sync(), new Output()),
            offer,
            context.output(),
            context.nanos());
  }

  void start() {
    context
        .output()
        .prepareLoad(
            replica.segment(),
            offer.extent(),
            prepared -> {
              file = prepared;
              target.start(prepared::store);
            });
  }

  long syncId() {
    return offer.syncId();
  }

  void receive(SyncMessage message) {
    target.received(message, context.nanos());
  }

  /** Takes a write. Its acknowledgement counts in no majority. */
  void append(Append append) {
    long sequence = append.write().version().sequence();
    Appended answer = new Appended(append.segment(), append.epoch(), sequence, /* counts= */ false);
    if (!discarded) {
      target.take(append.write(), () -> context.output().send(primary, answer));
    }
  }

  void tick() {
    target.tick(context.nanos());
  }

  /** Ends the transfer, and keeps the copy if most of it has arrived. */
  void interrupt() {
    target.cancel();
  }

  /** Ends the transfer, and keeps nothing. */
  void discard() {
    discarded = true;
    target.cancel();
  }

  private void tell(NodeId node, SyncMessage message) {
    if (!discarded) {
      context.output().send(node, replica.syncMessage(message));
    }
  }

  private void finish(SyncOutcome outcome) {
    ended.run();
    PreparedLoad prepared = Objects.requireNonNull(file);
    DetachedCopy filled = target.result();
    if (filled != null && mayAdopt()) {
      replica
          .damage()
          .tryRun(() -> target.catchUp(replica.local().beginLoad(prepared.adopt(filled))));
    } else {
      prepared.discard();
    }
    if (outcome instanceof SyncOutcome.Failed failed) {
      tell(primary, new SyncAbort(offer.syncId(), failed.reason()));
    } else if (replica.copy() == null) {
      tell(primary, new SyncAbort(offer.syncId(), SyncFailure.CANCELLED));
    } else {
      tell(primary, target.progress(/* done= */ true));
    }
  }

  private boolean mayAdopt() {
    return !discarded
        && replica.copy() == null
        && context.admits(replica.segment())
        && !replica.damage().exists()
        && !replica.record().describesDroppedCopy();
  }

  private final class Output implements SyncOutput {
    @Override
    public void send(SyncMessage message) {
      if (!(message instanceof SyncFrameReceived)) {
        tell(offer.sender(), message);
        return;
      }
      long bytes = target.rawBytes() - chargedBytes;
      chargedBytes += bytes;
      Runnable acknowledge =
          () ->
              context
                  .moveBudget()
                  .acknowledge(bytes, () -> tell(offer.sender(), message), context.nanos());
      if (context.output().isDiskBacklogged()) {
        context.output().whenLogDurable(acknowledge);
      } else {
        acknowledge.run();
      }
      if (context.nanos() - reportAtNanos >= 0) {
        reportAtNanos = context.nanos() + context.settings().sync().waitNanos() / REPORTS_PER_WAIT;
        tell(primary, target.progress(/* done= */ false));
      }
    }

    @Override
    public void finished(SyncOutcome outcome) {
      finish(outcome);
    }
  }
}
