package io.starling.node.eviction;

import com.google.protobuf.ByteString;
import io.starling.antientropy.copy.ScanCost;
import io.starling.node.cleanup.Removal;
import io.starling.node.cleanup.RemovalWriter;
import io.starling.node.command.KeyActivity;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.keyspace.CommandView;
import io.starling.node.quota.LoopQuota;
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
public final class Eviction {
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

  /** A node counts as evicting for so long after it was over its limit. */
  private static final long EVICTING_NANOS = 5_000_000_000L;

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
  private final Set<EvictableSegment> removing = new LinkedHashSet<>();

  private Collection<EvictableSegment> segments = List.of();
  private long ledKeys;
  private boolean writtenSinceCount;
  private long budget = BUDGET;
  private long evictedSinceTick;
  private long excessAtLastTick;
  private long lowestKeylessExcess = Long.MAX_VALUE;
  private long progressAtNanos;
  private @Nullable Long overLimitAtNanos;
  private boolean stalled;
  private boolean backupIsFarOver;

  public Eviction(NodeId self, LoopQuota quota, RandomGenerator random) {
    this.quota = quota;
    this.random = random;
    this.use = new KeyUse(random);
    this.requests = new EvictionRequests(random);
    this.own = new Demand(self);
  }

  /** Notes which keys a command used, and how much it wrote. */
  public void used(int segment, CommandView view, long nowNanos) {
    if (use.isWatching() && view.context().touches()) {
      use.used(segment, view, nowNanos);
    }
    if (!evicts()) {
      return;
    }
    long bytes = view.changedBytes();
    written(bytes);
    if (bytes > 0 && isLargeWrite(bytes) && bytes < quota.limitBytes()) {
      use.protect(view, bytes, nowNanos);
    }
  }

  /**
   * The same, under a policy that evicts, for a command that used one key and made no {@linkplain
   * #isLargeWrite large write}.
   */
  public void used(int segment, long keyHash, long writtenBytes, boolean touches, long nowNanos) {
    if (use.isWatching() && touches) {
      use.used(segment, keyHash, nowNanos);
    }
    written(evicts() ? writtenBytes : 0);
  }

  /** Notes the keys of a read that this node has answered without the primary. */
  public void readAside(int segment, CommandView view, long nowNanos) {
    if (view.context().touches()) {
      use.readAside(segment, view, nowNanos);
    }
  }

  /** Takes what another node has {@linkplain EvictableSegment#reportUse reported}. */
  public void useReported(int segment, ByteString reads, ByteString sketchPart, long nowNanos) {
    use.reported(
        segment, reads.asReadOnlyByteBuffer(), sketchPart.asReadOnlyByteBuffer(), nowNanos);
  }

  /** Whether {@link #used} does anything. */
  public boolean observesUse() {
    return evicts() || use.isWatching();
  }

  private void written(long bytes) {
    if (bytes > 0) {
      writtenSinceCount = true;
      budget = Math.min(BUDGET, budget + BUDGET_PER_WRITE + bytes / WRITTEN_BYTES_PER_BUDGET_UNIT);
    }
  }

  /** Whether the keys of such a write are protected while room is made for it. */
  public boolean isLargeWrite(long bytes) {
    long limit = quota.limitBytes();
    return limit > 0 && bytes >= limit / LARGE_WRITE_DIVISOR && evicts();
  }

  /** The accesses to a key. If the policy does not track them, that begins now. */
  public KeyActivity activityOf(int segment, Key stored, long nowNanos) {
    return use.activityOf(segment, stored, nowNanos);
  }

  /** Evicts for a command that may need memory, and tells whether it must wait for more. */
  public boolean mustWait(long nowNanos) {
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
  public @Nullable Reply refusal() {
    if (quota.isDiskShort()) {
      return Reply.failure(
          ErrorCode.DISKFULL, "the disk is nearly full; writes are rejected until space is freed");
    }
    return quota.excessBytes() == 0 || canMakeRoom()
        ? null
        : Reply.failure(ErrorCode.OOM, "command not allowed when used memory > 'maxmemory'.");
  }

  /** Whether a command that may need memory neither {@linkplain #mustWait waits} nor is refused. */
  public boolean admitsAtOnce(long nowNanos) {
    return quota.excessBytes() == 0
        ? !backupIsFarOver && !quota.isDiskShort()
        : !mustWait(nowNanos) && refusal() == null;
  }

  /** Whether the node is near enough to its limit for other primaries to add data. */
  public boolean hasRoomAsBackup() {
    return quota.hasRoomForBackup()
        || (evicts() && !stalled && quota.excessBytes() <= BACKUP_EXCESS_MAX);
  }

  /** Whether a backup takes a write that needs memory. From feature level 3 it takes all. */
  public boolean admitsReplicatedWrite(Write.Put write) {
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

  /** An in-sync member asks to evict this many bytes from its segments. */
  public void requested(NodeId backup, long bytes, long nowNanos) {
    if (evicts()) {
      Demand demand = requested.computeIfAbsent(backup, Demand::new);
      // The latest evictions may have crossed the request.
      demand.bytes = bytes - evictedSinceTick;
      demand.requestedAtNanos = nowNanos;
    }
  }

  /**
   * Evicts this loop's share of the excess, and what backups have requested.
   *
   * @param all the segments of this loop, in order
   */
  public void tick(Collection<EvictableSegment> all, long nowNanos) {
    segments = all;
    budget = BUDGET;
    backupIsFarOver = false;
    use.tick(segments, quota, nowNanos);
    watchProgress(nowNanos);
    evictedSinceTick = 0;
    if (!evicts()) {
      return;
    }
    countKeys();
    balance.update(segments, quota.policy());
    long excess = netExcess();
    if (excess > 0) {
      requests.send(segments, quota.policy(), keys -> excessShare(excess, keys), nowNanos);
      own.bytes = excessShare(excess, ledKeys) + (balance.leadsTooMany() ? headroom() : 0);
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
    // Without keys, records of transactions still come and go. Only a new low is progress then.
    boolean keyless = farOver && quota.nodeEvictableKeys() == 0;
    boolean isLowest = !keyless || excess < lowestKeylessExcess;
    lowestKeylessExcess = keyless ? Math.min(excess, lowestKeylessExcess) : Long.MAX_VALUE;
    if (!farOver || (fell && isLowest)) {
      progressAtNanos = nowNanos;
    }
    use.reviewProtection(/* stillNeeded= */ farOver && fell, nowNanos);
    stalled = nowNanos - progressAtNanos > STALL_NANOS;
    excessAtLastTick = excess;
    if (excess > 0 || evictedSinceTick > 0) {
      overLimitAtNanos = nowNanos;
    }
  }

  /** Whether writes have lately taken the node over its limit, and eviction makes room for them. */
  public boolean isEvicting(long nowNanos) {
    return overLimitAtNanos != null
        && nowNanos - overLimitAtNanos < EVICTING_NANOS
        && canMakeRoom();
  }

  /** Whether the policy evicts at all. */
  public boolean evicts() {
    return quota.policy() != EvictionPolicy.NOEVICTION;
  }

  private boolean canMakeRoom() {
    return evicts()
        && !stalled
        && (quota.policy().takesAnyKey()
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
    removing.removeIf(segment -> segment.queuedRemovalBytes() == 0);
    long excess = quota.excessBytes() - quota.nodeGarbageBytes();
    for (EvictableSegment segment : removing) {
      excess -= segment.queuedRemovalBytes();
    }
    return excess;
  }

  private void countKeys() {
    long held = 0;
    ledKeys = 0;
    for (EvictableSegment segment : segments) {
      long keys = VictimPool.evictableKeys(segment, quota.policy());
      held += keys;
      ledKeys += segment.isPrimary() ? keys : 0;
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

  /** The share of the excess for so many keys. A fraction of a key is rounded at random. */
  private long excessShare(long excess, long keys) {
    double excessKeys = (double) quota.nodeEvictableKeys() * excess / (quota.limitBytes() + excess);
    boolean drawn = random.nextDouble() < share(keys) * Math.max(1, excessKeys);
    return drawn ? (long) Math.ceil(share(keys) * excess) : 0;
  }

  private void evict(Demand demand, long nowNanos) {
    while (demand.bytes > 0 && budget > 0 && findVictims(demand, nowNanos)) {
      EvictableSegment owner = demand.pool.nextOwner();
      if (!mayEvict(owner, demand)) {
        demand.pool.clear();
      } else if (!owner.tryRead(() -> remove(owner, demand, nowNanos)).orElse(true)) {
        demand.pool.clear();
        return;
      }
    }
  }

  private boolean findVictims(Demand demand, long nowNanos) {
    EvictionPolicy policy = quota.policy();
    if (!demand.pool.hasVictims(policy)) {
      List<EvictableSegment> primaries =
          segments.stream()
              .filter(each -> mayEvict(each, demand) && VictimPool.evictableKeys(each, policy) > 0)
              .toList();
      budget -= demand.pool.refill(primaries, policy, isFarOver() ? URGENT_GROUP : GROUP, nowNanos);
    }
    return demand.pool.hasVictims(policy);
  }

  private static boolean mayEvict(EvictableSegment segment, Demand demand) {
    return segment.mayEvict() && segment.configuration().hasMember(demand.member);
  }

  /** Makes one write, which counts for all members of its segment; false if it is refused. */
  private boolean remove(EvictableSegment owner, Demand demand, long nowNanos) {
    owner.wake();
    RemovalWriter writer = owner.writer();
    Removal removal = demand.pool.take(writer, demand.bytes, nowNanos);
    budget -= removal.cost();
    if (removal.isEmpty()) {
      return true;
    }
    if (!removal.write(writer, Removal.Cause.EVICTION)) {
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
