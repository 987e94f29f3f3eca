package io.starling.node.replication;

import com.google.protobuf.ByteString;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.replication.protocol.ReplicaMessage.Append;
import io.starling.node.replication.protocol.ReplicaMessage.AppendDelta;
import io.starling.node.replication.protocol.ReplicaMessage.PresenceWanted;
import io.starling.node.replication.protocol.ReplicaOutput;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.id.FeatureLevel;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Delivers a primary's writes: sends them, resends lost ones, throttles writers to the pace of the
 * slowest replica, and decides when to stop waiting for one.
 */
final class WriteDelivery {
  /** Writers are throttled when this fraction of the allowed pending writes waits for learners. */
  private static final int THROTTLE_DIVISOR = 16;

  /** What each byte of a write adds to the time that its answer may take: 10 MB/s. */
  private static final long NANOS_PER_BYTE = 100;

  /** A smaller write is resent whole, which saves a round trip if only its answer was lost. */
  private static final long RESENT_WHOLE_BYTES_MAX = 1 << 10;

  private static final int CONGESTION_LEASES = 10;
  private static final int SAMPLED_WRITES = 16;
  private static final long SAMPLED_BYTES = 4 << 10;

  private final ReplicaState replica;
  private final ReplicaContext context;
  private final Configuration configuration;
  private final ProgressTracker followers;
  private final PendingWrites pending;
  private boolean throttling;

  /** The last write that was sent; after a handover, at first the last one of the epoch before. */
  private long previousEpoch;

  private long previousSequence;

  WriteDelivery(
      ReplicaState replica,
      ReplicaContext context,
      ProgressTracker followers,
      PendingWrites pending) {
    this.replica = replica;
    this.context = context;
    this.configuration = replica.configuration();
    this.followers = followers;
    this.pending = pending;
    Version inherited = replica.order().position();
    this.previousEpoch = inherited != null ? inherited.epoch() : configuration.epoch();
    this.previousSequence = inherited != null ? inherited.sequence() : 0;
  }

  /** The delta of a write that is not yet applied; null if it gains little, or nobody takes it. */
  @Nullable ByteString deltaOf(Write write) {
    if (!(write instanceof Write.Put put)
        || configuration.featureLevel() < FeatureLevel.RESTORABLE
        || !isConsecutive(write.version())) {
      return null;
    }
    for (FollowerProgress follower : followers.all()) {
      if (follower.takesDeltas()) {
        return context.deltas().encode(put.entries(), replica.ownCopy());
      }
    }
    return null;
  }

  private boolean isConsecutive(Version version) {
    return previousEpoch == version.epoch() && previousSequence == version.sequence() - 1;
  }

  void send(PendingWrite write, @Nullable ByteString delta) {
    Version version = write.write().version();
    if (!isConsecutive(version) && replica.order().isEnforced()) {
      write.follows(new Version(previousEpoch, previousSequence));
    }
    reached(version);
    if (write.bytes() > RESENT_WHOLE_BYTES_MAX) {
      write.keepDelta(delta);
    }
    Append append = append(write);
    ReplicaOutput output = context.output();
    List<FollowerProgress> all = followers.all();
    long bytes = 0;
    for (int i = 0; i < all.size(); i++) {
      FollowerProgress follower = all.get(i);
      if (delta != null && follower.takesDeltas()) {
        bytes += delta.size();
        output.send(follower.node(), appendDelta(write, delta));
      } else if (follower.takesWrites()) {
        bytes += write.bytes();
        output.send(follower.node(), append);
      }
    }
    replica.demand().sent(bytes);
  }

  /** A recipient could not use the delta of a write. */
  void sendWhole(FollowerProgress follower, long sequence) {
    PendingWrite write = pending.find(sequence);
    if (write != null && follower.takesWrites() && !write.isHeldBy(follower.slot())) {
      if (follower.takesDeltas()) {
        follower.lacksBaseUntil(previousSequence);
      }
      replica.demand().sent(write.bytes());
      context.output().send(follower.node(), append(write));
    }
  }

  /** Makes a write the predecessor of the next one, whether or not it had recipients. */
  void reached(Version version) {
    previousEpoch = version.epoch();
    previousSequence = version.sequence();
    replica.order().reached(version);
  }

  private Append append(PendingWrite write) {
    return new Append(configuration.segment(), configuration.epoch(), write.write(), write.after());
  }

  private AppendDelta appendDelta(PendingWrite write, ByteString delta) {
    return new AppendDelta(configuration.segment(), configuration.epoch(), write.sequence(), delta);
  }

  /** Sends again what has been without an answer for a while. */
  void resend() {

    pending.forEach(write -> {
      if (write.bytes() > context.settings().sync().frameBytes()
          || context.backlog().throttles(write)) {
        resendIfLost(write);
      } else if (isOverdue(write)) {
        write.sentAgain(context.nanos());
        lacking(write).forEach(each -> sendAgain(write, each));
      }
    });
  }

  /** Most overdue writes are only late, so a delta is repeated instead of its whole write. */
  private void sendAgain(PendingWrite write, FollowerProgress follower) {
    ByteString delta = write.delta();
    context
        .output()
        .send(
            follower.node(),
            delta != null && follower.takesDeltas() ? appendDelta(write, delta) : append(write));
  }

  /**
   * A large write is late when loops or links have too much to do. Sent again then, it would have
   * all that follows come late as well, and be sent again in turn.
   */
  private void resendIfLost(PendingWrite write) {
    long sentAt = write.sentAtNanos();
    if (context.nanos() - sentAt <= resendAfterNanos()) {
      return;
    }
    boolean overdue = isOverdue(write);
    for (FollowerProgress follower : lacking(write)) {
      LossProbe lossProbe = follower.lossProbe();
      if (!lossProbe.hasPassed(sentAt)) {
        lossProbe
            .ask(context.random(), context.nanos(), resendAfterNanos())
            .ifPresent(number -> context.output().send(follower.node(), question(number)));
      } else if (overdue && context.nanos() - lossProbe.answeredAtNanos() >= resendAfterNanos()) {
        // If it had come, it would be synced and answered by now.
        write.sentAgain(context.nanos());
        context.output().send(follower.node(), append(write));
      }
    }
  }

  private PresenceWanted question(long number) {
    return new PresenceWanted(configuration.segment(), configuration.epoch(), number);
  }

  private boolean isOverdue(PendingWrite write) {
    long waited = context.nanos() - write.sentAtNanos();
    return waited > resendAfterNanos() + write.bytes() * NANOS_PER_BYTE;
  }

  /** Those who need a write, and have neither answered it nor are seen to work towards it. */
  private List<FollowerProgress> lacking(PendingWrite write) {
    long silentSince = context.nanos() - resendAfterNanos();
    List<FollowerProgress> lacking = new ArrayList<>();
    for (FollowerProgress follower : followers.all()) {
      boolean needed = write.isCommitted() ? follower.isTracked() : follower.takesWrites();
      if (needed
          && !write.isHeldBy(follower.slot())
          && !follower.isStillTaking(write.sequence(), silentSince)) {
        lacking.add(follower);
      }
    }
    return lacking;
  }

  private long resendAfterNanos() {
    return context.settings().resendAfter().toNanos();
  }

  /**
   * How long a write may go unacknowledged: two leases, plus the transfer time of everything that
   * this loop has sent.
   */
  long timeoutNanos() {
    return twoLeasesNanos() + Math.max(backlogNanos(), congestionNanos());
  }

  /** Extra time for any answer while it may be waiting behind other segments' large values. */
  long congestionNanos() {
    return context.backlog().hadBulkTrafficSince(context.nanos() - twoLeasesNanos())
        ? CONGESTION_LEASES * context.settings().lease().grantedNanos()
        : 0;
  }

  private long twoLeasesNanos() {
    return 2 * context.settings().lease().grantedNanos();
  }

  private long backlogNanos() {
    return Math.min(context.backlog().bytes(), context.settings().pendingBytesMax())
        * NANOS_PER_BYTE;
  }

  /**
   * Whether replicas are so far behind that the replies to a write should wait for the slowest. A
   * client has a bounded window of requests, so it then writes no faster than they do.
   */
  boolean throttles(PendingWrite write) {
    boolean learnerLags =
        followers.hasLearners()
            && pending.size() >= context.settings().pendingWritesMax() / THROTTLE_DIVISOR
            && pending.isKeptForLearners(followers.awaitedSlots());
    return learnerLags || (context.backlog().throttles(write) && allAreWorking());
  }

  void throttle(PendingWrite write, Waiter waiter) {
    throttling = true;
    write.throttle(waiter);
  }

  private boolean allAreWorking() {
    return followers.all().stream().filter(FollowerProgress::isTracked).allMatch(this::isWorking);
  }

  /** Only a replica that is alive, well, near and has room catches up when it is given time. */
  private boolean isWorking(FollowerProgress follower) {
    return follower.shortage() == null
        && !context.answersLate(follower.node())
        && !context.peers().isSilent(follower.node(), context.nanos());
  }

  /**
   * Times a member's acknowledgement of every large write, and of one small write in 16. A sync, or
   * the catch-up after a restart, says nothing about its link.
   */
  void sample(FollowerProgress follower, @Nullable PendingWrite write) {
    if (write != null
        && (write.sequence() % SAMPLED_WRITES == 0 || write.bytes() >= SAMPLED_BYTES)
        && !follower.isLearner()
        && !write.requiresSync()
        && (follower.isInSync() || context.answersLate(follower.node()))) {
      context.acknowledgements().add(follower.node(), context.nanos() - write.createdAtNanos());
    }
  }

  /** Nobody waits for a former member: it may have left because it was overloaded. */
  void acknowledged(PendingWrite write) {
    if (throttling && write.isHeldByAll(followers.awaitedSlots())) {
      write.endThrottle();
    }
  }

  /** A reply is throttled for about a lease at most. */
  void expireThrottles() {
    if (throttling) {
      throttling = !pending.isEmpty();
      long transfer = Math.min(backlogNanos(), context.settings().lease().grantedNanos());
      pending.endThrottles(context.nanos() - resendAfterNanos() - transfer);
    }
  }

  /**
   * Whether a recipient has not taken what is long committed. If many writes are pending there is
   * less time, but only for whom they are kept: others have some on their way at any moment.
   */
  boolean isOwedTooLong(FollowerProgress follower) {
    int max = context.settings().pendingWritesMax();
    boolean crowds =
        pending.size() >= max / 2 && pending.isHeldUpBy(follower.slot(), Math.max(1, max / 4));
    return crowds
        || pending.isOwed(
            follower.slot(),
            follower.followsSinceNanos(),
            context.nanos() - (isWorking(follower) ? timeoutNanos() : twoLeasesNanos()));
  }
}
