package io.starling.node.replication;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.antientropy.sync.SyncMessage;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.agreement.ConfigurationChain;
import io.starling.node.command.Misrouted;
import io.starling.node.command.Outgrown;
import io.starling.node.command.reply.Reply;
import io.starling.node.keyspace.ChangeSet;
import io.starling.node.keyspace.CommandView;
import io.starling.node.keyspace.ViewSource;
import io.starling.node.load.DemandMeter;
import io.starling.node.replication.protocol.CopyMarks;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.replication.throttle.Heat;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.transaction.participant.Staging;
import io.starling.storage.id.FeatureLevel;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link Replica} that outlasts its roles: the configuration chain, the durable
 * record and the copy. The parts of a role hold this instead of the replica, and get anything else
 * through a narrow interface.
 */
final class ReplicaState {
  private final int segment;
  private final ReplicaContext context;
  private final ConfigurationChain chain;
  private final DurableRecord record;
  private final LocalCopy local;
  private final CopyOrder order;
  private final CopyDamage damage;
  private final Heat heat;
  private final DemandMeter demand;
  private final FailoverEpochs failover;
  private long readLeasesEndNanos;

  /**
   * @param copyChanged runs when the copy was dropped, or damaged entries were removed from it
   */
  ReplicaState(
      ReplicaContext context,
      ConfigurationChain chain,
      DurableRecord record,
      Runnable copyChanged) {
    this.segment = chain.known().segment();
    this.context = context;
    this.chain = chain;
    this.record = record;
    this.local = new LocalCopy(this, context, copyChanged);
    this.order = new CopyOrder(this);
    this.damage = new CopyDamage(this, context);
    this.failover = new FailoverEpochs(context::diskAge);
    this.heat = new Heat(context.nanos());
    this.demand = new DemandMeter(segment, context.hotKeys());
    this.readLeasesEndNanos = context.granted().forgottenReadLeasesEndNanos();
  }

  int segment() {
    return segment;
  }

  ConfigurationChain chain() {
    return chain;
  }

  /** The latest decided configuration that is known here. */
  Configuration configuration() {
    return chain.known();
  }

  boolean isPrimary() {
    return configuration().primary().equals(context.self());
  }

  boolean isMember() {
    return chain.isMember();
  }

  /** Whether this node has promised or accepted a proposal for the next epoch. */
  boolean isWedged() {
    return chain.isWedged();
  }

  /**
   * Whether the disk binds this node to the known epoch or a later one. Until then it must send
   * nothing in the epoch that others rely on: after a crash it would take writes of the one before.
   */
  boolean isEpochDurable() {
    return record.isBound(configuration());
  }

  /** What is on disk about this segment. {@link LocalCopy#markEqual} also syncs the copy. */
  DurableRecord record() {
    return record;
  }

  CopyMarks marks() {
    return record.marks();
  }

  /** This node's copy; null if it has none. */
  @Nullable SegmentCopy copy() {
    return local.get();
  }

  /** This node's copy, which must exist. */
  SegmentCopy ownCopy() {
    SegmentCopy present = local.get();
    if (present == null) {
      throw new IllegalStateException("no copy of segment " + segment + " at " + configuration());
    }
    return present;
  }

  LocalCopy local() {
    return local;
  }

  FailoverEpochs failover() {
    return failover;
  }

  CopyOrder order() {
    return order;
  }

  CopyDamage damage() {
    return damage;
  }

  /** Whether this is a learner whose copy lacks only the writes that are still in flight. */
  boolean isEqualLearner() {
    return local.isEqualLearner();
  }

  /** A view of the copy with queued changes applied; see {@link CommandView}. */
  CommandView view(List<ChangeSet> queued, long wallMillis, BooleanSupplier mayRemove) {
    ViewSource source =
        new ViewSource(
            ownCopy(),
            queued,
            configuration().featureLevel(),
            context.output().commandServices(),
            context.random());
    return new CommandView(source, wallMillis, mayRemove);
  }

  /** Evaluates a read without the primary's locks; null if only the primary can answer it. */
  @Nullable Reply evaluateAside(SegmentRequest read, CommandView view) {
    boolean missedTransfer =
        ownCopy().census().databases().generation(segment())
            < view.services().layouts().get().generation(segment());
    if (missedTransfer || Staging.hasLogUnderIntent(ownCopy())) {
      return null;
    }
    Reply reply = read.evaluate(view);
    return Outgrown.is(reply) || Misrouted.isStale(reply) ? null : reply;
  }

  void readLeasesLastUntil(long nanos) {
    if (nanos - readLeasesEndNanos > 0) {
      readLeasesEndNanos = nanos;
    }
  }

  void readLeasesEnded() {
    readLeasesEndNanos = context.nanos();
  }

  /**
   * Whether backups may answer reads under a lease of this node. It must then help no other epoch
   * come about, whose writes would not wait for them.
   */
  boolean mayHaveReadLeases() {
    return context.nanos() - readLeasesEndNanos < 0
        && isPrimary()
        && configuration().members().size() > 1
        && configuration().featureLevel() >= FeatureLevel.RESILIENT;
  }

  /** How much the segment was used recently, as far as this node knows. */
  Heat heat() {
    return heat;
  }

  DemandMeter demand() {
    return demand;
  }

  /** Addresses a step of a synchronisation to this segment and its current epoch. */
  ReplicaMessage syncMessage(SyncMessage step) {
    return new ReplicaMessage.Sync(segment, configuration().epoch(), step);
  }

  /** See {@link Replica#rollBack}. */
  void disown(boolean restored, Runnable then) {
    wake();
    local.setEqualLearner(false);
    if (restored && copy() != null) {
      record.markSuspect(() -> {});
    } else {
      order.forgetPosition();
      record.markRolledBack();
    }
    chain.forget(then);
  }

  /** Ends quiescence: see {@link TickSchedule}. */
  void wake() {
    context.schedule().wake(segment);
  }
}
