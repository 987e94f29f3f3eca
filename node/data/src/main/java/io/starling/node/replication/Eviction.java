package io.starling.node.replication;

import io.starling.antientropy.copy.ScanCost;
import io.starling.node.command.KeyActivity;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.keyspace.CommandView;
import io.starling.node.quota.LoopQuota;
import io.starling.node.replication.protocol.ReplicaOutput;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Write;
import io.starling.storage.eviction.EvictionPolicy;
import io.starling.storage.id.NodeId;
import io.starling.storage.keyspace.StoredKeys;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * One loop's part in keeping a node within its memory limit (docs/use/cache.md). Only primaries
 * evict, by tombstones like any removal.
 *
 * <p>At each tick the excess is divided among all copies of the node by their number of keys. The
 * loop evicts the share of its primaries, and requests that of its backups from their primaries.
 * Between ticks, writes evict for themselves. They wait while the node is far over its limit, and
 * are refused only if eviction makes no progress.
 */
final class Eviction {
  /** Candidates for each victim; fewer while writes wait. */
  private static final int GROUP = 16;

  private static final int URGENT_GROUP = 5;

  /** Work for a tick, in units of {@link ScanCost}. Each write earns some more. */
  private static final long BUDGET = 32_000;

  private static final long BUDGET_PER_WRITE = 64;
  private static final long WRITTEN_BYTES_PER_BUDGET_UNIT = 8;

  /** A loop that leads less than this part of an even share of the keys evicts only at ticks. */
  private static final int MINOR_SHARE_DIVISOR = 8;

  /** Writes of at least this part of the limit are protected while room is made for them. */
  private static final int LARGE_WRITE_DIVISOR = 1024;

  private static final long STALL_NANOS = 1_200_000_000;

  /** Writes wait while a backup wants more than this evicted. */
  private static final long REQUESTED_BYTES_MAX = 8L << 20;

  /** The excess that a backup accepts whatever its limit: several of the largest writes. */
  private static final long BACKUP_EXCESS_MAX = 64L << 20;

  /** What is to be evicted from the segments of which one node is a member. */
  private final class Demand {
    private final NodeId member;
    private final VictimPool pool = new VictimPool(use, random);
    private long bytes;
    private long requestedAtNanos;

    Demand(NodeId member) {
      this.member = member;
    }
  }

  private final LoopQuota quota;
  private final RandomGenerator random;
  private final KeyUse use;
  private final EvictionRequests requests;
  private final EvictionBalance balance = new EvictionBalance();
  private final Demand own;
  private final TreeMap<NodeId, Demand> requested = new TreeMap<>();

  /** Primaries whose removals may still be queued behind a write in flight. */
  private final Set<Replica> removing = new LinkedHashSet<>();

  private Collection<Replica> replicas = List.of();
  private long ledKeys;
  private boolean writtenSinceCount;
  private long budget = BUDGET;
  private long evictedSinceTick;
  private long excessAtLastTick;
  private long progressAtNanos;
  private boolean stalled;
  private boolean backupIsFarOver;

  Eviction(NodeId self, LoopQuota quota, ReplicaOutput output, RandomGenerator random) {
    this.quota = quota;
    this.random = random;
    this.use = new KeyUse(random);
    this.requests = new EvictionRequests(output, random);
    this.own = new Demand(self);
  }

  /** Notes which keys a command used, and how much it wrote. */
  void used(CommandView view, long nowNanos) {
    if (!evicts()) {
      return;
    }
    if (use.isWatching()) {
      view.forEachKey(key -> use.used(key, nowNanos));
    }
    long bytes = view.changedBytes();
    if (bytes > 0) {
      writtenSinceCount = true;
      budget = Math.min(BUDGET, budget + BUDGET_PER_WRITE + bytes / WRITTEN_BYTES_PER_BUDGET_UNIT);
      if (bytes >= quota.limitBytes() / LARGE_WRITE_DIVISOR && bytes < quota.limitBytes()) {
        use.protect(view, bytes, nowNanos);
      }
    }
  }

  @Nullable KeyActivity activityOf(Key stored, long nowNanos) {
    return use.isWatching() ? use.activityOf(stored, nowNanos) : null;
  }

  /** Evicts for a command that may need memory, and tells whether it must wait for more. */
  boolean mustWait(long nowNanos) {
    if (quota.excessBytes() == 0 || !evicts()) {
      return backupIsFarOver;
    }
    if (ledKeys == 0 && (writtenSinceCount || quota.nodeEvictableKeys() == 0)) {
      countKeys();
    }
    double share = share(ledKeys);
    if (share * quota.loopCount() * MINOR_SHARE_DIVISOR >= 1) {
      long leftToOthers = (long) ((1 - share) * quota.evictionMarginBytes() / 2);
      own.bytes = netExcess() + (balance.leadsTooMany() ? headroom() : -leftToOthers);
      evict(own, nowNanos);
    }
    return backupIsFarOver || (isFarOver() && canMakeRoom());
  }

  /** The refusal of a command that may need memory and need not wait; null if it may run. */
  @Nullable Reply refusal() {
    if (quota.isDiskShort()) {
      return Reply.failure(
          ErrorCode.DISKFULL, "the disk is nearly full; writes are rejected until space is freed");
    }
    return quota.excessBytes() == 0 || canMakeRoom()
        ? null
        : Reply.failure(ErrorCode.OOM, "command not allowed when used memory > 'maxmemory'.");
  }

  /** Whether the node is near enough to its limit for other primaries to add data. */
  boolean hasRoomAsBackup() {
    return quota.hasRoomForBackup()
        || (evicts() && !stalled && quota.excessBytes() <= BACKUP_EXCESS_MAX);
  }

  /** Whether a backup takes a write that needs memory. From feature level 3 it takes all. */
  boolean admitsReplicatedWrite(Write.Put write) {
    return hasRoomAsBackup()
        || (quota.excessBytes() <= quota.backupMarginBytes() + BACKUP_EXCESS_MAX
            && wouldBlockDeletes(write));
  }

  /** Deletes read these entries, so they could not pass this write while it is refused. */
  private static boolean wouldBlockDeletes(Write.Put write) {
    return write.entries().stream()
        .map(Write.KeyedEntry::key)
        .anyMatch(key -> key.equals(StoredKeys.GARBAGE) || key.equals(StoredKeys.DATABASES));
  }

  /** A backup wants bytes evicted. One that is behind may hold what was evicted long ago. */
  void requested(FollowerProgress backup, long bytes, long nowNanos) {
    if (evicts() && backup.isInSync() && !backup.isLearner()) {
      Demand demand = requested.computeIfAbsent(backup.node(), Demand::new);
      // The latest evictions may have crossed the request.
      demand.bytes = bytes - evictedSinceTick;
      demand.requestedAtNanos = nowNanos;
    }
  }

  /**
   * @param all the replicas of this loop
   */
  void tick(Collection<Replica> all, long nowNanos) {
    replicas = all;
    budget = BUDGET;
    evictedSinceTick = 0;
    backupIsFarOver = false;
    use.watch(quota.policy(), quota.entriesExpected(), nowNanos);
    watchProgress(nowNanos);
    if (!evicts()) {
      return;
    }
    countKeys();
    balance.update(replicas, quota.policy());
    long excess = netExcess();
    if (excess > 0) {
      requests.send(replicas, quota.policy(), keys -> quota(excess, keys), nowNanos);
      own.bytes = quota(excess, ledKeys) + (balance.leadsTooMany() ? headroom() : 0);
      evict(own, nowNanos);
    }
    requested
        .values()
        .removeIf(demand -> nowNanos - demand.requestedAtNanos > EvictionRequests.TIMEOUT_NANOS);
    for (Demand demand : requested.values()) {
      evict(demand, nowNanos);
      backupIsFarOver |= demand.bytes > REQUESTED_BYTES_MAX;
    }
  }

  private void watchProgress(long nowNanos) {
    long excess = quota.excessBytes();
    boolean farOver = evicts() && Math.min(excess, excessAtLastTick) > quota.evictionMarginBytes();
    boolean fell = excess < excessAtLastTick;
    if (!farOver || fell) {
      progressAtNanos = nowNanos;
    }
    use.reviewProtection(/* stillNeeded= */ farOver && fell, nowNanos);
    stalled = nowNanos - progressAtNanos > STALL_NANOS;
    excessAtLastTick = excess;
  }

  boolean evicts() {
    return quota.policy() != EvictionPolicy.NOEVICTION;
  }

  private boolean canMakeRoom() {
    return evicts()
        && !stalled
        && (quota.policy().watchesUse()
            || quota.nodeEvictableKeys() > 0
            || quota.nodeGarbageBytes() > 0);
  }

  private boolean isFarOver() {
    return netExcess() > quota.evictionMarginBytes() || !quota.hasRoomForBackup();
  }

  /**
   * The excess of the node once its garbage is freed and the queued removals of this loop are
   * applied.
   */
  private long netExcess() {
    removing.removeIf(replica -> queuedBytes(replica) == 0);
    long excess = quota.excessBytes() - quota.nodeGarbageBytes();
    for (Replica replica : removing) {
      excess -= queuedBytes(replica);
    }
    return excess;
  }

  private static long queuedBytes(Replica replica) {
    return replica.role() instanceof Leader leader ? leader.stream().queuedRemovalBytes() : 0;
  }

  private void countKeys() {
    long held = 0;
    ledKeys = 0;
    for (Replica replica : replicas) {
      long keys = VictimPool.evictableKeys(replica, quota.policy());
      held += keys;
      ledKeys += replica.isPrimary() ? keys : 0;
    }
    quota.evictableKeys(held);
    writtenSinceCount = false;
  }

  /** What this loop frees below the limit, so that other primaries need not evict for a while. */
  private long headroom() {
    return (long) (share(ledKeys) * quota.evictionMarginBytes());
  }

  private double share(long keys) {
    return (double) keys / Math.max(1, quota.nodeEvictableKeys());
  }

  /** The part of the excess that falls to so many keys. A fraction of a key is drawn by lot. */
  private long quota(long excess, long keys) {
    double excessKeys = (double) quota.nodeEvictableKeys() * excess / (quota.limitBytes() + excess);
    boolean drawn = random.nextDouble() < share(keys) * Math.max(1, excessKeys);
    return drawn ? (long) Math.ceil(share(keys) * excess) : 0;
  }

  private void evict(Demand demand, long nowNanos) {
    while (demand.bytes > 0 && budget > 0 && findVictims(demand, nowNanos)) {
      Replica owner = demand.pool.nextOwner();
      if (!mayEvict(owner, demand)) {
        demand.pool.clear();
      } else if (!owner.repair().soundly(() -> remove(owner, demand, nowNanos)).orElse(true)) {
        demand.pool.clear();
        return;
      }
    }
  }

  private boolean findVictims(Demand demand, long nowNanos) {
    EvictionPolicy policy = quota.policy();
    if (!demand.pool.hasVictims(policy)) {
      List<Replica> primaries =
          replicas.stream()
              .filter(each -> mayEvict(each, demand) && VictimPool.evictableKeys(each, policy) > 0)
              .toList();
      budget -= demand.pool.refill(primaries, policy, isFarOver() ? URGENT_GROUP : GROUP, nowNanos);
    }
    return demand.pool.hasVictims(policy);
  }

  private static boolean mayEvict(Replica replica, Demand demand) {
    return replica.role() instanceof Leader leader
        && leader.mayEvict()
        && replica.configuration().hasMember(demand.member);
  }

  /** Makes one write, which counts for all members of its segment; false if it is not taken. */
  private boolean remove(Replica owner, Demand demand, long nowNanos) {
    owner.wake();
    WriteStream stream = owner.leader().orElseThrow().stream();
    Removal removal = demand.pool.take(stream, demand.bytes, nowNanos);
    budget -= removal.cost();
    if (removal.isEmpty()) {
      return true;
    }
    if (!stream.remove(removal.keys(), removal.freedBytes(), Removal.Cause.EVICTION)) {
      return false;
    }
    removing.add(owner);
    progressAtNanos = nowNanos;
    stalled = false;
    evictedSinceTick += removal.freedBytes();
    own.bytes -= removal.freedBytes();
    for (Demand each : requested.values()) {
      each.bytes -= owner.configuration().hasMember(each.member) ? removal.freedBytes() : 0;
    }
    return true;
  }
}
