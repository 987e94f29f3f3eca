package io.starling.node.pubsub;

import io.starling.storage.entry.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Selects the subscribed names that match a pattern, or without one the listed names. */
public record NameFilter(SubscriptionKind kind, byte @Nullable [] pattern, List<Key> names) {
  public static NameFilter matching(SubscriptionKind kind, byte[] pattern) {
    return new NameFilter(kind, pattern, List.of());
  }

  public static NameFilter listing(SubscriptionKind kind, List<Key> names) {
    return new NameFilter(kind, null, names);
  }
}
