package io.starling.node.transaction.participant;

import io.starling.storage.entry.Key;
import io.starling.storage.keyspace.StoredKeys;
import io.starling.storage.keyspace.TransactionId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The exclusive locks and the fences of one primary, by stored key. They end with its epoch. */
public final class LockTable {
  /** Stands for all keys of the segment. No head has this key. */
  static final Key WHOLE = StoredKeys.DATABASES;

  private static final long BYTES_MAX = 32L << 20;
  private static final int KEY_OVERHEAD_BYTES = 160;
  private static final int EPOCH_SHIFT = 40;

  private final Map<TransactionId, Grant> grants = new LinkedHashMap<>();
  private final Map<Key, Grant> owners = new LinkedHashMap<>();
  private final Map<Key, Integer> fencesByKey = new LinkedHashMap<>();
  private final Runnable onRelease;
  private final Barriers barriers;
  private long lastToken;
  private long bytes;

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
    return !grants.isEmpty() && conflicts(stored, null);
  }

  /** Whether a grant other than {@code own} stands in the way of a key or of {@link #WHOLE}. */
  boolean conflicts(Key stored, @Nullable Grant own) {
    if (stored.equals(WHOLE)) {
      return grants.size() > (own == null ? 0 : 1);
    }
    Grant owner = owners.get(owners.containsKey(WHOLE) ? WHOLE : stored);
    return owner != null && !owner.equals(own);
  }

  /**
   * Like {@link #conflicts}, for a transaction that asks for a lock or a read that asks for a
   * fence.
   */
  boolean refuses(Key stored, @Nullable Grant own, boolean fence) {
    if (fence) {
      return stored.equals(WHOLE) ? !owners.isEmpty() : conflicts(stored, own);
    }
    return conflicts(stored, own)
        || fencesByKey.containsKey(stored)
        || fencesByKey.containsKey(WHOLE);
  }

  boolean isPrepared(Key stored) {
    Grant owner = owners.get(stored);
    return owner != null && owner.intent() != null;
  }

  long lastToken() {
    return lastToken;
  }

  boolean hasIntentThrough(long token) {
    return grants.values().stream()
        .anyMatch(grant -> grant.intent() != null && grant.token() - token <= 0);
  }

  boolean hasGrantBefore(long ticket) {
    return grants.values().stream().anyMatch(grant -> grant.ticket() < ticket);
  }

  boolean isFull() {
    return bytes > BYTES_MAX;
  }

  @Nullable Grant find(TransactionId id) {
    return grants.get(id);
  }

  List<Grant> grants() {
    return List.copyOf(grants.values());
  }

  Grant open(TransactionId id, long ticket, boolean fence) {
    Grant grant = new Grant(id, ++lastToken, ticket, fence);
    grants.put(id, grant);
    return grant;
  }

  /** Adds a key without a conflict; false if the grant has it already. */
  boolean lock(Grant grant, Key stored) {
    if (!grant.keys().add(stored)) {
      return false;
    }
    if (grant.isFence()) {
      fencesByKey.merge(stored, 1, Integer::sum);
    } else {
      owners.put(stored, grant);
    }
    bytes += stored.length() + KEY_OVERHEAD_BYTES;
    return true;
  }

  void release(Grant grant) {
    grants.remove(grant.id());
    for (Key stored : grant.keys()) {
      if (grant.isFence()) {
        fencesByKey.computeIfPresent(stored, (key, count) -> count == 1 ? null : count - 1);
      } else {
        owners.remove(stored, grant);
      }
      bytes -= stored.length() + KEY_OVERHEAD_BYTES;
    }
    onRelease.run();
  }
}
