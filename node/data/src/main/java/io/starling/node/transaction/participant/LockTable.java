package io.starling.node.transaction.participant;

import io.starling.node.keyspace.CommandView;
import io.starling.node.transaction.participant.Grant.Kind;
import io.starling.storage.entry.Key;
import io.starling.storage.keyspace.StoredKeys;
import io.starling.storage.keyspace.TransactionId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The exclusive locks and the fences of one primary, by stored key. They end with its epoch. */
public final class LockTable {
  /** Stands for all keys of the segment. No head has this key. */
  static final Key WHOLE = StoredKeys.DATABASES;

  private static final long BYTES_MAX = 32L << 20;

  /** Room for four large requests that are about to lock the whole segment instead. */
  private static final long LARGE_BYTES_MAX = 128L << 20;

  private static final int EPOCH_SHIFT = 40;

  private final Map<TransactionId, Grant> grants = new LinkedHashMap<>();

  /** Without large requests, which are few and know their own keys. */
  private final Map<Key, Grant> owners = new LinkedHashMap<>();

  /** Several if a snapshot has passed a large request, or intents with logs were restored. */
  private final List<Grant> wholeOwners = new ArrayList<>();

  private final List<Grant> largeGrants = new ArrayList<>();
  private final Map<Key, Integer> fencesByKey = new LinkedHashMap<>();
  private final Runnable onRelease;
  private final Barriers barriers;
  private long lastToken;
  private long ordinaryBytes;
  private long largeBytes;
  private int installedLayouts;

  public LockTable(long epoch, Runnable onRelease) {
    this.lastToken = epoch << EPOCH_SHIFT;
    this.onRelease = onRelease;
    this.barriers = new Barriers(onRelease);
  }

  public boolean isEmpty() {
    return grants.isEmpty() && barriers.isEmpty();
  }

  Barriers barriers() {
    return barriers;
  }

  public boolean isLocked(Key stored) {
    return !grants.isEmpty() && hasHolder(stored, any -> true);
  }

  /** Whether a grant that passes a test stands in the way of a key or of {@link #WHOLE}. */
  boolean hasHolder(Key stored, Predicate<Grant> which) {
    if (stored.equals(WHOLE)) {
      return grants.values().stream().anyMatch(which);
    }
    Grant owner = ownerOf(stored);
    return (owner != null && which.test(owner)) || hasWholeOwner(which);
  }

  /** The grant of a transfer, if only that locks a key and reads may pass it. */
  @Nullable Grant readableThrough(Key stored) {
    Grant owner = hasLargeGrant() && wholeOwners.isEmpty() ? ownerOf(stored) : null;
    return owner != null && owner.admitsReads() ? owner : null;
  }

  /** Stores the layout of a committed grant, if it has one. Waiters may now pass or be refused. */
  void installLayout(CommandView view, Grant grant) {
    LayoutLock layout = grant.layout();
    if (layout == null) {
      return;
    }
    if (!layout.isInstalled()) {
      installedLayouts++;
      onRelease.run();
    }
    layout.install(view);
  }

  int installedLayouts() {
    return installedLayouts;
  }

  private @Nullable Grant ownerOf(Key stored) {
    for (Grant large : largeGrants) {
      if (large.has(stored)) {
        return large;
      }
    }
    return owners.get(stored);
  }

  boolean hasWholeOwner(Predicate<Grant> which) {
    return !wholeOwners.isEmpty() && wholeOwners.stream().anyMatch(which);
  }

  /**
   * Whether a transaction cannot have a lock now, or a read its fence.
   *
   * @param others the grants that it must not pass
   */
  boolean refuses(Key stored, Predicate<Grant> others, boolean fence) {
    if (fence) {
      return hasHolder(
          stored,
          others.and(grant -> !grant.isFence() && !grant.admitsFences() && grant.bytes() > 0));
    }
    return hasHolder(stored, others)
        || fencesByKey.containsKey(stored)
        || fencesByKey.containsKey(WHOLE);
  }

  public boolean hasLargeGrant() {
    return !largeGrants.isEmpty();
  }

  public boolean hasLargeGrant(Predicate<TransactionId> which) {
    return hasLargeGrant() && largeGrants.stream().map(Grant::id).anyMatch(which);
  }

  /** Whether a large request or a transfer may lock keys. */
  public boolean hasLargeLocks() {
    return hasLargeGrant() && !largeGrants.stream().allMatch(Grant::isBystander);
  }

  public boolean isLockedByLarge(Key stored) {
    return hasLargeGrant() && hasHolder(stored, Grant::isLarge);
  }

  /** Whether the copy may hold a part of a large request's changes. */
  public boolean hasLog() {
    return hasLargeGrant() && largeGrants.stream().anyMatch(Grant::hasLog);
  }

  boolean isPrepared(Key stored) {
    Grant owner = ownerOf(stored);
    return stored.equals(WHOLE)
        ? hasWholeOwner(grant -> grant.intent() != null)
        : owner != null && owner.intent() != null;
  }

  long lastToken() {
    return lastToken;
  }

  boolean hasIntentThrough(long token, Predicate<Grant> which) {
    return hasHolder(WHOLE, which.and(it -> it.intent() != null && it.token() - token <= 0));
  }

  boolean isFull(Kind kind) {
    return kind == Kind.LARGE ? largeBytes > LARGE_BYTES_MAX : ordinaryBytes > BYTES_MAX;
  }

  @Nullable Grant find(TransactionId id) {
    return grants.get(id);
  }

  List<Grant> grants() {
    return List.copyOf(grants.values());
  }

  Grant open(TransactionId id, long ticket, Kind kind) {
    Grant grant = new Grant(id, ++lastToken, ticket, kind);
    grants.put(id, grant);
    if (grant.isLarge()) {
      largeGrants.add(grant);
    }
    return grant;
  }

  /**
   * Adds a key without a conflict; false if the grant has it already. A large request that holds
   * the whole segment needs no entry for it.
   */
  boolean lock(Grant grant, Key stored) {
    if (grant.isLarge() && !stored.equals(WHOLE) && wholeOwners.contains(grant)) {
      return true;
    }
    long bytesBefore = grant.bytes();
    if (!grant.add(stored)) {
      return false;
    }
    if (grant.isFence()) {
      fencesByKey.merge(stored, 1, Integer::sum);
    } else if (stored.equals(WHOLE)) {
      wholeOwners.add(grant);
    } else if (!grant.isLarge()) {
      owners.put(stored, grant);
    }
    count(grant, grant.bytes() - bytesBefore);
    return true;
  }

  void release(Grant grant) {
    grants.remove(grant.id());
    wholeOwners.remove(grant);
    largeGrants.remove(grant);
    for (Key stored : grant.keys()) {
      if (grant.isFence()) {
        fencesByKey.computeIfPresent(stored, (key, count) -> count == 1 ? null : count - 1);
      } else {
        owners.remove(stored, grant);
      }
    }
    count(grant, -grant.bytes());
    onRelease.run();
  }

  private void count(Grant grant, long bytes) {
    largeBytes += grant.isLarge() ? bytes : 0;
    ordinaryBytes += grant.isLarge() ? 0 : bytes;
  }
}
