package io.starling.storage.eviction;

import java.util.Locale;
import java.util.Optional;

/** What is given up when {@code maxmemory} is reached; named as in Redis. */
public enum EvictionPolicy {
  /** Nothing: writes that need memory are refused. */
  NOEVICTION,

  /** What was not used for the longest time. */
  ALLKEYS_LRU,

  /** What is used least often. */
  ALLKEYS_LFU,

  /** Of the keys with a deadline, the one that expires first. */
  VOLATILE_TTL,
  /** Any key. */
  ALLKEYS_RANDOM,
  /** Like {@link #ALLKEYS_LRU}, among the keys with a deadline. */
  VOLATILE_LRU,
  /** Like {@link #ALLKEYS_LFU}, among the keys with a deadline. */
  VOLATILE_LFU,
  /** Any key with a deadline. */
  VOLATILE_RANDOM;

  /** The policy of this name, in lower case with hyphens, if there is one. */
  public static Optional<EvictionPolicy> named(String name) {
    for (EvictionPolicy policy : values()) {
      if (policy.toString().equals(name)) {
        return Optional.of(policy);
      }
    }
    return Optional.empty();
  }

  /** Whether the choice depends on how keys are used, so that uses are worth noting. */
  public boolean watchesUse() {
    return this == ALLKEYS_LRU
        || this == ALLKEYS_LFU
        || this == VOLATILE_LRU
        || this == VOLATILE_LFU;
  }

  /** Whether keys without a deadline are evicted too. */
  public boolean takesAnyKey() {
    return this == ALLKEYS_LRU || this == ALLKEYS_LFU || this == ALLKEYS_RANDOM;
  }

  /** Whether keys are evicted, but only those with a deadline. */
  public boolean needsDeadline() {
    return this != NOEVICTION && !takesAnyKey();
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
