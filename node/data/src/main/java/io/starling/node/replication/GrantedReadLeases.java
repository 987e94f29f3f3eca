package io.starling.node.replication;

import io.starling.node.lease.HeldLease;
import io.starling.node.lease.HolderRecord;
import io.starling.node.lease.ReadLeaseMessage;
import io.starling.node.lease.ReadLeaseMessage.Grant;
import io.starling.node.load.DemandCount;
import io.starling.storage.entry.Version;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The primary's side of the read leases of one epoch (docs/design/read-leases.md). No write commits
 * without the holders, and the epoch does not end while there is one.
 */
final class GrantedReadLeases {
  /** The counts of reads and writes lose their weight at this time constant. */
  private static final double DEMAND_NANOS = 5e9;

  private static final class Holder {
    final FollowerProgress follower;
    final HolderRecord record;
    final Version required;
    long untilNanos;

    Holder(FollowerProgress follower, HolderRecord record, Version required) {
      this.follower = follower;
      this.record = record;
      this.required = required;
    }

    long bit() {
      return 1L << follower.slot();
    }
  }

  private final ReplicaState replica;
  private final ReplicaContext context;
  private final ProgressTracker followers;
  private final PendingWrites pending;
  private final WriteStream stream;
  private final HeldLease lease;
  private final List<Holder> holders = new ArrayList<>(0);

  private List<Waiter> awaitingEnd = List.of();

  /** The slots for which alone a reply to a write waits, that write, and since when. */
  private long awaited;

  private long awaitedSequence;
  private long awaitedSinceNanos;
  private long recallNonce;
  private long recalledAtNanos;
  private long pausedUntilNanos;
  private DemandCount counted;
  private long countedAtNanos;
  private double reads;
  private double writes;

  GrantedReadLeases(
      ReplicaState replica,
      ReplicaContext context,
      ProgressTracker followers,
      PendingWrites pending,
      WriteStream stream,
      HeldLease lease) {
    this.replica = replica;
    this.context = context;
    this.followers = followers;
    this.pending = pending;
    this.stream = stream;
    this.lease = lease;
    this.counted = replica.demand().count();
    this.countedAtNanos = context.nanos();
    this.pausedUntilNanos = context.nanos();
  }

  /**
   * Begins or extends a lease of a serving primary; null if it gives none.
   *
   * @param readsThere those that the backup has answered since it last asked
   */
  @Nullable Grant grant(NodeId node, int readsThere) {
    expire();
    long now = context.nanos();
    FollowerProgress follower = followers.find(node);
    if (!isMostlyRead(readsThere) || follower == null || !mayHold(follower)) {
      return null;
    }
    // No write waits for longer than one lease, however often that is extended.
    long nanos =
        Math.min(
            lease.remainingNanos(now),
            context.settings().lease().readNanos() - pending.owedNanos(follower.slot(), now));
    if (nanos <= 0) {
      return null;
    }
    Holder holder = holderOf(follower);
    if (holder.untilNanos - now < nanos) {
      holder.untilNanos = now + nanos;
    }
    replica.readLeasesLastUntil(holder.untilNanos);
    PendingWrite oldest = pending.oldestUncommitted();
    return new Grant(
        replica.segment(),
        replica.configuration().epoch(),
        nanos,
        holder.required,
        oldest == null ? stream.lastSequence() : oldest.sequence() - 1);
  }

  private boolean isMostlyRead(int readsThere) {
    DemandCount count = replica.demand().count();
    double kept = StrictMath.exp((countedAtNanos - context.nanos()) / DEMAND_NANOS);
    reads = kept * (reads + count.reads() - counted.reads()) + readsThere;
    writes = kept * (writes + count.writes() - counted.writes());
    counted = count;
    countedAtNanos = context.nanos();
    return context.readLeaseRule().favours(reads, writes, !holders.isEmpty());
  }

  /** Eviction must see every use. */
  private boolean mayHold(FollowerProgress follower) {
    return context.nanos() - pausedUntilNanos >= 0
        && awaitingEnd.isEmpty()
        && !context.eviction().observesUse()
        && !follower.isLearner()
        && follower.isInSync()
        && follower.shortage() == null
        && !context.answersLate(follower.node())
        && !context.holderRecord(follower.node()).isBanned(context.nanos());
  }

  private Holder holderOf(FollowerProgress follower) {
    for (Holder holder : holders) {
      if (holder.follower == follower) {
        return holder;
      }
    }
    Version last = Objects.requireNonNullElse(replica.order().position(), stream.marker());
    Holder added = new Holder(follower, context.holderRecord(follower.node()), last);
    added.untilNanos = context.nanos();
    holders.add(added);
    holdersChanged();
    return added;
  }

  /** Judges a holder by an acknowledgement that has not been counted yet. */
  void judge(NodeId node, long sequence) {
    PendingWrite write = holders.isEmpty() ? null : pending.find(sequence);
    if (write == null) {
      return;
    }
    expire();
    for (int i = 0; i < holders.size(); i++) {
      Holder holder = holders.get(i);
      if (holder.follower.node().equals(node) && !write.isHeldBy(holder.follower.slot())) {
        holder.record.acknowledged(waitedNanos(holder.bit()), context.nanos());
      }
    }
  }

  private long waitedNanos(long bit) {
    return (awaited & bit) == 0 ? 0 : context.nanos() - awaitedSinceNanos;
  }

  /** Notes for whom a write waits, and ends the leases whose time is over. */
  void expire() {
    if (holders.isEmpty()) {
      awaited = 0;
      return;
    }
    PendingWrite oldest = pending.awaitingReadersOnly();
    if (oldest != null && (awaited == 0 || oldest.sequence() != awaitedSequence)) {
      awaitedSequence = oldest.sequence();
      awaitedSinceNanos = oldest.awaitsReaders() ? oldest.createdAtNanos() : context.nanos();
    }
    awaited = oldest == null ? 0 : oldest.missing(slots());
    for (int i = 0; i < holders.size(); i++) {
      Holder holder = holders.get(i);
      if (context.nanos() - holder.untilNanos >= 0) {
        holder.record.lapsed(waitedNanos(holder.bit()), context.nanos());
        holders.remove(i);
        holdersChanged();
        expire();
        return;
      }
    }
  }

  /** Whether a reply waits for holders alone, so that the end of a lease must be seen in time. */
  boolean areAwaited() {
    return awaited != 0 || !awaitingEnd.isEmpty();
  }

  /** Recalls the leases, and holds a reply back until they have ended. */
  void awaitEnd(Waiter waiter) {
    if (!recall()) {
      waiter.expect();
      awaitingEnd = Waiter.append(awaitingEnd, waiter);
    }
  }

  /** The epoch is over. */
  void end(String reason) {
    takeAwaitingEnd().forEach(waiter -> waiter.abandon(reason));
  }

  private List<Waiter> takeAwaitingEnd() {
    List<Waiter> taken = awaitingEnd;
    awaitingEnd = List.of();
    return taken;
  }

  /**
   * Asks the holders to return their leases, and grants none for the next lease time.
   *
   * @return whether there is none any more
   */
  boolean recall() {
    expire();
    long now = context.nanos();
    boolean first = now - pausedUntilNanos >= 0;
    pausedUntilNanos = now + context.settings().lease().grantedNanos();
    if (!holders.isEmpty()
        && (first || now - recalledAtNanos > context.settings().resendAfter().toNanos())) {
      recallNonce = context.nextId();
      recalledAtNanos = now;
      var recalled = new ReadLeaseMessage.Recalled(recallNonce, replica.segment());
      holders.forEach(holder -> context.output().send(holder.follower.node(), recalled));
    }
    return areGone();
  }

  private boolean areGone() {
    if (holders.isEmpty()) {
      replica.readLeasesEnded();
    }
    return holders.isEmpty();
  }

  /** An answer says nothing of leases that were granted after its question. */
  void returned(NodeId node, long nonce) {
    boolean current = nonce == recallNonce && context.nanos() - pausedUntilNanos < 0;
    if (current && holders.removeIf(holder -> holder.follower.node().equals(node))) {
      holdersChanged();
      expire();
    }
  }

  private long slots() {
    long slots = 0;
    for (int i = 0; i < holders.size(); i++) {
      slots |= holders.get(i).bit();
    }
    return slots;
  }

  private void holdersChanged() {
    pending.awaitReaders(slots());
    pending.release(followers.trackedSlots());
    stream.advance();
    if (holders.isEmpty()) {
      takeAwaitingEnd().forEach(Waiter::committed);
    }
  }
}
