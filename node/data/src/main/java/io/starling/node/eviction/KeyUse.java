package io.starling.node.eviction;

import io.starling.node.command.KeyActivity;
import io.starling.node.keyspace.CommandView;
import io.starling.storage.entry.Key;
import io.starling.storage.eviction.AccessSketch;
import io.starling.storage.eviction.EvictionPolicy;
import io.starling.storage.eviction.VictimChooser;
import io.starling.storage.eviction.VictimChooser.Candidate;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Tracks accesses to the keys of a loop's primaries, if the policy needs them or a client has
 * asked. The sketch has a single cell until then.
 */
final class KeyUse {
  private static final int CELLS_MIN = 1 << 10;
  private static final int CELLS_MAX = 1 << 20;
  private static final int CELLS_IF_ASKED = 1 << 18;
  private static final long NANOS_PER_MILLI = 1_000_000;

  private static final long PROTECTION_NANOS = 500_000_000;

  private final RandomGenerator random;
  private Set<Key> protectedKeys = Collections.emptySet();
  private long protectedBytes;
  private long protectedAtNanos;
  private AccessSketch sketch = new AccessSketch(1, 0);
  private boolean forPolicy;
  private boolean asked;

  KeyUse(RandomGenerator random) {
    this.random = random;
  }

  /** Starts or stops tracking, as the policy requires. */
  void watch(EvictionPolicy policy, long entriesExpected, long nowNanos) {
    if (policy.watchesUse() == forPolicy) {
      return;
    }
    forPolicy = policy.watchesUse();
    asked = false;
    long cells = forPolicy ? Math.clamp(entriesExpected, CELLS_MIN, CELLS_MAX) : 1;
    sketch = new AccessSketch(Math.toIntExact(Long.highestOneBit(cells)), millis(nowNanos));
  }

  boolean isWatching() {
    return forPolicy || asked;
  }

  /** A command on one key counts once, however often it has looked at the key or changed it. */
  void used(CommandView view, long nowNanos) {
    @Nullable Key[] last = new Key[1];
    view.forEachKey(key -> {
      if (!Objects.equals(key, last[0])) {
        last[0] = key;
        used(key.placementHash(), nowNanos);
      }
    });
  }

  /** A key was read or written. */
  void used(long keyHash, long nowNanos) {
    sketch.used(keyHash, millis(nowNanos), random.nextLong());
  }

  KeyActivity activityOf(Key key, long nowNanos) {
    if (!isWatching()) {
      asked = true;
      sketch = new AccessSketch(CELLS_IF_ASKED, millis(nowNanos));
    }
    long hash = key.placementHash();
    return new KeyActivity(
        sketch.idleMillis(hash, millis(nowNanos)), sketch.frequency(hash, millis(nowNanos)));
  }

  /** Whether a key may have been used since the given time. */
  boolean isUsedSince(Key key, long thenNanos, long nowNanos) {
    long sinceMillis = millis(nowNanos) - millis(thenNanos);
    return forPolicy && sketch.idleMillis(key.placementHash(), millis(nowNanos)) < sinceMillis;
  }

  /**
   * Exempts the keys of a large write from eviction, unless a much larger one is protected. They
   * may be the only keys that this loop leads, and would then be evicted to make room for
   * themselves.
   */
  void protect(CommandView write, long bytes, long nowNanos) {
    if (2 * bytes >= protectedBytes) {
      protectedKeys = new LinkedHashSet<>();
      write.forEachKey(protectedKeys::add);
      protectedBytes = bytes;
      protectedAtNanos = nowNanos;
    }
  }

  /** Ends the protection half a second after it was last needed. */
  void reviewProtection(boolean stillNeeded, long nowNanos) {
    if (stillNeeded) {
      protectedAtNanos = nowNanos;
    } else if (nowNanos - protectedAtNanos > PROTECTION_NANOS) {
      protectedKeys = Collections.emptySet();
      protectedBytes = 0;
    }
  }

  boolean isProtected(Key key) {
    return protectedKeys.contains(key);
  }

  /** The candidate to evict. */
  Optional<Key> choose(EvictionPolicy policy, List<Candidate> candidates, long nowNanos) {
    return VictimChooser.choose(policy, candidates, sketch, millis(nowNanos));
  }

  private static long millis(long nanos) {
    return nanos / NANOS_PER_MILLI;
  }
}
