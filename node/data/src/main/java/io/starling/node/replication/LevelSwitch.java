package io.starling.node.replication;

import io.starling.gossip.agreement.Configuration;
import io.starling.node.command.Command;
import io.starling.node.command.spec.Trait;
import io.starling.node.replication.protocol.ReplicaEvent;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.routing.SegmentRequest;
import io.starling.storage.id.FeatureLevel;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * How an open primary takes its segment to a higher feature level (docs/design/feature-levels.md).
 *
 * <pre>
 * OPEN   -> SEALED:   every node is at the level, no key is reserved, and every member is in sync
 * SEALED -> OPEN:     a member fell behind, or time ran out; the next attempt may take twice as long
 * SEALED -> proposed: every member has every write on disk
 * </pre>
 */
final class LevelSwitch {
  /** Less than a request waits for its segment. */
  private static final long SEAL_NANOS_MAX = Duration.ofSeconds(1).toNanos();

  private static final int PAUSE_SEALS = 4;

  private final ReplicaState replica;
  private final ReplicaContext context;
  private final Configuration configuration;
  private final ProgressTracker followers;
  private final PendingWrites pending;
  private final WriteStream stream;
  private final BooleanSupplier serves;

  private boolean sealed;
  private long sealNanos;

  /** When the seal ends, or the pause after it. */
  private long dueAtNanos;

  private long barrierAtNanos;
  private long ownBarrierReached = -1;

  LevelSwitch(
      ReplicaState replica,
      ReplicaContext context,
      ProgressTracker followers,
      PendingWrites pending,
      WriteStream stream,
      BooleanSupplier serves) {
    this.replica = replica;
    this.context = context;
    this.configuration = replica.configuration();
    this.followers = followers;
    this.pending = pending;
    this.stream = stream;
    this.serves = serves;
    this.sealNanos = context.settings().sealMax().toNanos();
    this.dueAtNanos = context.nanos();
  }

  boolean isSealed() {
    return sealed;
  }

  /** Whether the level of this epoch permits a request. */
  boolean permits(SegmentRequest request) {
    if (configuration.featureLevel() >= FeatureLevel.DATA_TYPES) {
      return true;
    }
    Command command = request.command();
    return request.context().database() == 0 && (command == null || command.has(Trait.LEVEL_ONE));
  }

  void tick() {
    if (configuration.featureLevel() >= context.targetLevel() || replica.isWedged()) {
      return;
    }

    if (!sealed && maySeal()) {
      sealed = true;
      dueAtNanos = context.nanos() + sealNanos;
      barrierAtNanos = context.nanos();
      context.output().happened(new ReplicaEvent.Sealed(replica.segment(), configuration.epoch()));
    }
    if (!sealed) {
      return;
    }
    if (isEligible() && isDrained() && advanceBarrier()) {
      propose();
    } else if (!isEligible() || isDue()) {
      unseal();
    }
  }

  boolean hasWork() {
    return configuration.featureLevel() < context.targetLevel();
  }

  private boolean maySeal() {
    return isDue()
        && serves.getAsBoolean()
        && isEligible()
        && context.handovers().tryTake(replica.segment(), context.nanos());
  }

  private boolean isDue() {
    return context.nanos() - dueAtNanos >= 0;
  }

  private boolean isEligible() {
    return !hasReservedClientKey()
        && followers.allMembersInSync()
        && !replica.damage().exists()
        && followers.otherMembers().stream()
            .allMatch(member -> context.peers().isReachable(member, context.nanos()));
  }

  /** From level 2 the prefix marks other databases and escaped keys, which are no obstacle. */
  private boolean hasReservedClientKey() {
    return configuration.featureLevel() == FeatureLevel.STRINGS
        && replica.ownCopy().census().reservedKeyCount() > 0;
  }

  private boolean isDrained() {
    return !pending.hasUncommitted()
        && pending.heldByAllThrough(stream.lastSequence()) == stream.lastSequence();
  }

  /** Whether all members have synced the last write; asks those who have not. */
  private boolean advanceBarrier() {
    long last = stream.lastSequence();
    List<FollowerProgress> awaited =
        followers.all().stream()
            .filter(each -> !each.isLearner() && each.barrierReached() < last)
            .toList();
    if (context.nanos() - barrierAtNanos >= 0) {
      barrierAtNanos = context.nanos() + context.settings().resendAfter().toNanos();
      var barrier = new ReplicaMessage.Barrier(replica.segment(), configuration.epoch(), last);
      awaited.forEach(each -> context.output().send(each.node(), barrier));
      context.output().whenLogDurable(() -> ownBarrierReached = Math.max(ownBarrierReached, last));
    }
    return awaited.isEmpty() && ownBarrierReached >= last;
  }

  private void propose() {
    context
        .output()
        .happened(
            new ReplicaEvent.HandingOver(replica.segment(), configuration.epoch(), context.self()));
    replica
        .chain()
        .proposeAsPrimary(configuration.withFeatureLevel(context.targetLevel()), context.nanos());
  }

  private void unseal() {
    sealed = false;
    dueAtNanos = context.nanos() + PAUSE_SEALS * sealNanos;
    sealNanos = Math.min(2 * sealNanos, SEAL_NANOS_MAX);
    context.handovers().giveBack(replica.segment());
    context.output().happened(new ReplicaEvent.Unsealed(replica.segment(), configuration.epoch()));
  }
}
