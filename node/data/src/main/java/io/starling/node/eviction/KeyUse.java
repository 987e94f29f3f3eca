package io.starling.node.eviction;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.node.command.KeyActivity;
import io.starling.node.keyspace.CommandView;
import io.starling.node.quota.LoopQuota;
import io.starling.storage.entry.Key;
import io.starling.storage.eviction.AccessSketch;
import io.starling.storage.eviction.EvictionPolicy;
import io.starling.storage.eviction.VictimChooser;
import io.starling.storage.eviction.VictimChooser.Candidate;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Tracks accesses to the keys of a loop's segments, if the policy needs them or a client asks. */
final class KeyUse {
  /** The cells that a tick resizes or sends, beyond those of its first segment. */
  private static final int CELLS_PER_TICK = 1 << 16;

  /**
   * The sketches of a node get at most about a quarter of its heap. Keys share cells beyond that.
   */
  private static final int HEAP_DIVISOR = 4;

  private static final long KEYS_IF_ASKED = 1 << 18;

  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final long PROTECTION_NANOS = 500_000_000;

  private final RandomGenerator random;
  private final AccessSketch unused = new AccessSketch(1, 0);
  private final List<SegmentAccesses> bySegment = new ArrayList<>();
  private Set<Key> protectedKeys = Collections.emptySet();
  private long protectedBytes;
  private long protectedAtNanos;
  private boolean forPolicy;
  private boolean asked;

  KeyUse(RandomGenerator random) {
    this.random = random;
  }

  /** Starts or stops tracking as the policy requires, sizes the sketches, and tells primaries. */
  void tick(Collection<EvictableSegment> segments, LoopQuota quota, long nowNanos) {
    if (quota.policy().watchesUse() != forPolicy) {
      forPolicy = !forPolicy;
      asked = false;
      bySegment.clear();
    }
    if (!isWatching()) {
      return;
    }
    long led = 0;
    for (EvictableSegment segment : segments) {
      led += segment.isPrimary() ? keyCount(segment) : 0;
    }
    long keysInHeap = quota.heapBytes() / HEAP_DIVISOR / AccessSketch.bytesOf(2);
    long keysMax = Math.min(keysInHeap, forPolicy ? Long.MAX_VALUE : KEYS_IF_ASKED);
    double scale = Math.min(1, (double) keysMax / Math.max(1, led));
    long cellsLeft = CELLS_PER_TICK;
    for (EvictableSegment segment : segments) {
      SegmentAccesses use = of(segment.configuration().segment());
      if (!segment.isPrimary()) {
        use.reportReads(segment, nowNanos);
      }
      if (cellsLeft > 0) {
        cellsLeft -=
            segment.isPrimary()
                ? use.fit((long) (scale * keyCount(segment)), millis(nowNanos))
                : use.handOver(segment, millis(nowNanos));
      }
    }
  }

  private static long keyCount(EvictableSegment segment) {
    SegmentCopy copy = segment.memberCopy();
    return copy == null ? 0 : copy.keyCount();
  }

  private SegmentAccesses of(int segment) {
    while (bySegment.size() <= segment) {
      bySegment.add(new SegmentAccesses());
    }
    return bySegment.get(segment);
  }

  AccessSketch sketchOf(int segment, long nowNanos) {
    return isWatching() ? of(segment).sketch(millis(nowNanos)) : unused;
  }

  boolean isWatching() {
    return forPolicy || asked;
  }

  void used(int segment, CommandView view, long nowNanos) {
    forEachHash(view, hash -> used(segment, hash, nowNanos));
  }

  /** A command on one key counts once, however often it has looked at the key or changed it. */
  private static void forEachHash(CommandView view, LongConsumer action) {
    @Nullable Key[] last = new Key[1];
    view.forEachKey(key -> {
      if (!Objects.equals(key, last[0])) {
        last[0] = key;
        action.accept(key.placementHash());
      }
    });
  }

  /** A key was read or written. */
  void used(int segment, long keyHash, long nowNanos) {
    sketchOf(segment, nowNanos).used(keyHash, millis(nowNanos), random.nextLong());
  }

  /** This node has answered a read without its primary. */
  void readAside(int segment, CommandView view, long nowNanos) {
    if (forPolicy) {
      forEachHash(view, hash -> of(segment).readHere(hash, nowNanos));
    }
  }

  /** Takes what another node has {@linkplain EvictableSegment#reportUse reported}. */
  void reported(int segment, ByteBuffer reads, ByteBuffer sketchPart, long nowNanos) {
    if (isWatching()) {
      sketchOf(segment, nowNanos).merge(sketchPart, millis(nowNanos));
      while (reads.remaining() >= Long.BYTES) {
        used(segment, reads.getLong(), nowNanos);
      }
    }
  }

  KeyActivity activityOf(int segment, Key key, long nowNanos) {
    asked = true;
    AccessSketch sketch = sketchOf(segment, nowNanos);
    long hash = key.placementHash();
    return new KeyActivity(
        sketch.idleMillis(hash, millis(nowNanos)), sketch.frequency(hash, millis(nowNanos)));
  }

  /** Whether a key may have been used since the given time. */
  boolean isUsedSince(Candidate entry, long thenNanos, long nowNanos) {
    long idleMillis = entry.use().idleMillis(entry.key().placementHash(), millis(nowNanos));
    return forPolicy && idleMillis < millis(nowNanos) - millis(thenNanos);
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
    return VictimChooser.choose(policy, candidates, millis(nowNanos));
  }

  private static long millis(long nanos) {
    return nanos / NANOS_PER_MILLI;
  }
}
