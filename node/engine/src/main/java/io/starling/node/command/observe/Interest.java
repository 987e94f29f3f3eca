package io.starling.node.command.observe;

import io.starling.storage.entry.ValueType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a blocked client waits for at one segment.
 *
 * @param ticket its place among the waiters; lower is earlier
 * @param keys distinct
 * @param queue waiters of one key with the same queue name compete for the same data
 * @param type a change wakes it only if the key then has this type; null for any change
 * @param shared it stands for a line of waiters, and has the ticket of their first or a lower one
 */
public record Interest(
    WaiterId waiter,
    long ticket,
    List<DatabaseKey> keys,
    String queue,
    @Nullable ValueType type,
    boolean shared) {
  long bytes() {
    return keys.stream().mapToLong(key -> 2 * key.observedBytes()).sum() + queue.length();
  }
}
