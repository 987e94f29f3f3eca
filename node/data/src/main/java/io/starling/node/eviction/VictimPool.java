package io.starling.node.eviction;

import io.starling.antientropy.copy.Census;
import io.starling.antientropy.copy.LeafVisitor;
import io.starling.antientropy.copy.ScanCost;
import io.starling.antientropy.copy.SegmentCopy;
import io.starling.antientropy.merkle.ScanOrder;
import io.starling.node.cleanup.Removal;
import io.starling.node.cleanup.RemovalWriter;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.eviction.AccessSketch;
import io.starling.storage.eviction.EvictionPolicy;
import io.starling.storage.eviction.VictimChooser.Candidate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * Keys that were chosen for eviction. A sample is a whole slice, or several if they hold few keys;
 * it is cut into groups, and the policy picks one victim from each.
 */
final class VictimPool {
  private static final int SLICES_PER_SAMPLE_MAX = 16;

  private record Victim(EvictableSegment segment, Candidate entry) {}

  private final KeyUse use;
  private final RandomGenerator random;
  private final Deque<Victim> victims = new ArrayDeque<>();
  private EvictionPolicy policy = EvictionPolicy.NOEVICTION;
  private long sampledAtNanos;

  VictimPool(KeyUse use, RandomGenerator random) {
    this.use = use;
    this.random = random;
  }

  /** How many keys of a member's copy the policy may evict. */
  static long evictableKeys(EvictableSegment segment, EvictionPolicy policy) {
    SegmentCopy copy = segment.memberCopy();
    if (copy == null) {
      return 0;
    }
    return policy.needsDeadline() ? copy.expiringCount() : copy.keyCount();
  }

  /** Draws a segment, weighted by its evictable keys. At least one must have some. */
  static EvictableSegment draw(
      List<EvictableSegment> segments, EvictionPolicy policy, RandomGenerator random) {
    long pick = random.nextLong(segments.stream().mapToLong(it -> evictableKeys(it, policy)).sum());
    int index = -1;
    while (pick >= 0) {
      pick -= evictableKeys(segments.get(++index), policy);
    }
    return segments.get(index);
  }

  /** Whether there are victims that this policy has chosen. */
  boolean hasVictims(EvictionPolicy current) {
    return policy == current && !victims.isEmpty();
  }

  /**
   * Chooses new victims, and returns the {@link ScanCost}.
   *
   * @param primaries that have evictable keys
   * @param groupSize candidates for each victim
   */
  long refill(
      List<EvictableSegment> primaries, EvictionPolicy current, int groupSize, long nowNanos) {
    victims.clear();
    policy = current;
    sampledAtNanos = nowNanos;
    Sample sample = new Sample();
    int slices = primaries.isEmpty() ? 0 : SLICES_PER_SAMPLE_MAX;
    for (; slices > 0 && sample.found.size() < groupSize; slices--) {
      EvictableSegment segment = draw(primaries, policy, random);
      segment.tryRun(() -> sample.addSlice(segment));
    }
    int size = sample.found.size();
    int groups = Math.max(1, size / groupSize);
    for (int group = 0; group < groups; group++) {
      choose(sample.found.subList(size * group / groups, size * (group + 1) / groups));
    }
    return sample.cost;
  }

  private void choose(List<Victim> group) {
    use.choose(policy, group.stream().map(Victim::entry).toList(), sampledAtNanos)
        .flatMap(key -> group.stream().filter(it -> it.entry().key().equals(key)).findFirst())
        .ifPresent(victims::addLast);
  }

  /** The segment of the next victim. */
  EvictableSegment nextOwner() {
    return victims.getFirst().segment();
  }

  /** Takes victims of the {@link #nextOwner} that are unchanged and unused since the sample. */
  Removal take(RemovalWriter writer, long bytes, long nowNanos) {
    EvictableSegment owner = nextOwner();
    Removal removal = new Removal();
    while (!victims.isEmpty()
        && nextOwner().equals(owner)
        && !removal.isFull()
        && removal.freedBytes() < bytes) {
      Candidate victim = victims.removeFirst().entry();
      EntryHeader header = writer.copy().header(victim.key());
      if (victim.header().equals(header)
          && !writer.isQueued(victim.key())
          && !use.isUsedSince(victim, sampledAtNanos, nowNanos)) {
        removal.add(
            victim.key(),
            victim.header(),
            () -> Objects.requireNonNull(writer.copy().get(victim.key())).value());
      }
    }
    return removal;
  }

  void clear() {
    victims.clear();
  }

  private final class Sample {
    private final List<Victim> found = new ArrayList<>();
    private final TreeSet<Integer> scanned = new TreeSet<>();
    private long cost = ScanCost.SLICE;

    void addSlice(EvictableSegment segment) {
      RemovalWriter writer = segment.writer();
      SegmentCopy copy = writer.copy();
      boolean onlyExpiring = policy.needsDeadline();
      int rank = random.nextInt(ScanOrder.LEAF_COUNT);
      if (onlyExpiring) {
        rank = Math.max(0, copy.nextExpiredRank(rank, Long.MAX_VALUE - 1));
      } else if (copy.census().pageCount() > 0) {
        // Most slices may hold nothing but pages.
        int next = copy.census().nextRank(Census.ANY_SPACE, rank) % ScanOrder.LEAF_COUNT;
        rank = copy.census().nextRank(Census.ANY_SPACE, next) % ScanOrder.LEAF_COUNT;
      }
      int from = rank - rank % copy.runEnd(0);
      if (!scanned.add(writer.segment() * ScanOrder.LEAF_COUNT + from)) {
        return;
      }
      cost += ScanCost.SLICE;
      AccessSketch sketch = use.sketchOf(writer.segment(), sampledAtNanos);
      LeafVisitor visitor =
          (leaf, key, header, value) -> {
            cost += ScanCost.ofVisit(key);
            if ((onlyExpiring ? header.expires() : header.isHead()) && isFree(key, writer)) {
              found.add(new Victim(segment, new Candidate(key, header, sketch)));
            }
          };
      copy.scanForExpiry(from, visitor);
    }

    private boolean isFree(Key key, RemovalWriter writer) {
      return !writer.isQueued(key) && !use.isProtected(key);
    }
  }
}
