package io.starling.storage.eviction;

import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Picks the entry to give up among a few that were sampled: the more there are, the closer the
 * choice comes to the best of all. Pure; of equals the first one is taken.
 */
public final class VictimChooser {
  private VictimChooser() {}

  /**
   * An entry that may be given up.
   *
   * @param use of the keys of its segment
   */
  public record Candidate(Key key, EntryHeader header, AccessSketch use) {}

  /**
   * The entry to give up, if the policy allows any. Tombstones hold no memory worth having and are
   * never chosen.
   *
   * @param nowMillis on the clock of the sketches
   */
  public static Optional<Key> choose(
      EvictionPolicy policy, List<Candidate> candidates, long nowMillis) {
    List<Candidate> allowed =
        policy.needsDeadline()
            ? candidates.stream().filter(candidate -> candidate.header().expires()).toList()
            : candidates;
    return switch (policy) {
      case NOEVICTION -> Optional.empty();
      case ALLKEYS_LRU, VOLATILE_LRU -> first(allowed, byIdleTime(nowMillis));
      case ALLKEYS_LFU, VOLATILE_LFU ->
          first(allowed, byFrequency(nowMillis).thenComparing(byIdleTime(nowMillis)));
      case VOLATILE_TTL ->
          first(
              allowed, Comparator.comparingLong(candidate -> candidate.header().expireAtMillis()));
      // Each odd factor puts the hashes in another order.
      case ALLKEYS_RANDOM, VOLATILE_RANDOM ->
          first(
              allowed,
              Comparator.comparingLong(
                  candidate -> candidate.key().placementHash() * (2 * nowMillis + 1)));
    };
  }

  private static Optional<Key> first(List<Candidate> candidates, Comparator<Candidate> order) {
    return candidates.stream()
        .filter(candidate -> !candidate.header().isTombstone())
        .min(order)
        .map(Candidate::key);
  }

  private static Comparator<Candidate> byIdleTime(long nowMillis) {
    return Comparator.comparingLong(
        candidate -> -candidate.use().idleMillis(candidate.key().placementHash(), nowMillis));
  }

  private static Comparator<Candidate> byFrequency(long nowMillis) {
    return Comparator.comparingInt(
        candidate -> candidate.use().frequency(candidate.key().placementHash(), nowMillis));
  }
}
