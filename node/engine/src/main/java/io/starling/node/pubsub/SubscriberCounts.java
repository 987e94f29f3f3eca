package io.starling.node.pubsub;

import io.starling.storage.entry.Key;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/** Sums subscribers by name, up to a size that fits into one peer message. */
public final class SubscriberCounts {
  private static final int BYTES_MAX = 8 << 20;
  private static final int NAME_OVERHEAD_BYTES = 24;

  private final Map<Key, Long> byName = new LinkedHashMap<>();
  private long bytes;
  private boolean overLimit;

  public void add(Key name, long subscribers) {
    bytes += byName.containsKey(name) ? 0 : name.length() + NAME_OVERHEAD_BYTES;
    if (bytes > BYTES_MAX) {
      markOverLimit();
    } else if (!overLimit) {
      byName.merge(name, subscribers, Long::sum);
    }
  }

  void addAll(SubscriberCounts other) {
    other.byName.forEach(this::add);
    if (other.overLimit) {
      markOverLimit();
    }
  }

  /** Gives up: the result is too large, or too much work. */
  public void markOverLimit() {
    overLimit = true;
    byName.clear();
  }

  public boolean isOverLimit() {
    return overLimit;
  }

  public Map<Key, Long> byName() {
    return Collections.unmodifiableMap(byName);
  }
}
