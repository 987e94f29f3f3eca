package io.starling.node.command.observe;

import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.ErrorCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The WATCH registrations of one primary. A change drops the registrations of its key, and a token
 * is never issued twice, so an unknown token always aborts EXEC.
 *
 * <p>Expiry and eviction are not reported here. A registration notes which keys existed, and EXEC
 * compares: a key that vanished can only come back through a reported change.
 */
public final class WatchTable {
  /** A registration ends unless it is renewed within this time. */
  public static final Duration LEASE = Duration.ofSeconds(30);

  static final long BYTES_MAX = 8L << 20;

  private static final class Watch {
    private final Map<DatabaseKey, Boolean> existed = new LinkedHashMap<>();
    private long renewedNanos;
  }

  private final long epoch;
  private final LongSupplier nanos;

  /** By token, in the order of renewal. */
  private final LinkedHashMap<String, Watch> watches = new LinkedHashMap<>();

  private final Map<DatabaseKey, Set<String>> tokensByKey = new LinkedHashMap<>();
  private long issued;
  private long bytes;

  public WatchTable(long epoch, LongSupplier nanos) {
    this.epoch = epoch;
    this.nanos = nanos;
  }

  public boolean isEmpty() {
    return watches.isEmpty();
  }

  /** Starts a registration and returns its token. Call {@link #extend} next. */
  public String open() {
    String token = epoch + "-" + ++issued;
    watches.put(token, new Watch());
    return token;
  }

  /**
   * Renews a registration and adds keys to it; false if it has ended.
   *
   * @param keys with whether each exists now
   * @throws RefusedException if the table is full; the registration ends
   */
  public boolean extend(String token, Map<DatabaseKey, Boolean> keys) {
    Watch watch = watches.get(token);
    if (watch == null) {
      return false;
    }
    watch.renewedNanos = nanos.getAsLong();
    watches.putLast(token, watch);
    keys.forEach((key, exists) -> {
      if (watch.existed.putIfAbsent(key, exists) == null) {
        tokensByKey.computeIfAbsent(key, _ -> new LinkedHashSet<>()).add(token);
        bytes += key.observedBytes();
      }
    });
    if (bytes > BYTES_MAX) {
      close(token);
      throw new RefusedException(ErrorCode.BUSY, "too many keys of this segment are watched");
    }
    return true;
  }

  /** Whether the registration stands and none of its keys has appeared or vanished. */
  public boolean isIntact(String token, Predicate<DatabaseKey> exists) {
    Watch watch = watches.get(token);
    return watch != null
        && watch.existed.entrySet().stream()
            .allMatch(key -> exists.test(key.getKey()) == key.getValue());
  }

  /** None if the registration has ended. */
  public List<DatabaseKey> keysOf(String token) {
    Watch watch = watches.get(token);
    return watch == null ? List.of() : List.copyOf(watch.existed.keySet());
  }

  /** Ends the registrations of keys that have appeared or vanished. */
  public void closeUnlessIntact(Predicate<DatabaseKey> exists) {
    watches.keySet().stream()
        .filter(token -> !isIntact(token, exists))
        .toList()
        .forEach(this::close);
  }

  public void close(String token) {
    Watch watch = watches.remove(token);
    if (watch == null) {
      return;
    }
    for (DatabaseKey key : watch.existed.keySet()) {
      bytes -= key.observedBytes();
      Set<String> tokens = Objects.requireNonNull(tokensByKey.get(key));
      tokens.remove(token);
      if (tokens.isEmpty()) {
        tokensByKey.remove(key);
      }
    }
  }

  /** Some keys now belong to another segment. */
  public void moved(Predicate<DatabaseKey> which) {
    tokensByKey.keySet().stream().filter(which).toList().forEach(this::changed);
  }

  public void changed(DatabaseKey key) {
    Set<String> tokens = tokensByKey.get(key);
    if (tokens != null) {
      List.copyOf(tokens).forEach(this::close);
    }
  }

  /** The databases of a bit mask were flushed or swapped. A key that stays absent is unchanged. */
  public void replaced(int databases, Predicate<DatabaseKey> exists) {
    List<String> ended = new ArrayList<>();
    watches.forEach((token, watch) ->
        watch.existed.forEach((key, existed) -> {
          if (key.isIn(databases) && (existed || exists.test(key))) {
            ended.add(token);
          }
        }));
    ended.forEach(this::close);
  }

  public void tick() {
    while (!watches.isEmpty()
        && nanos.getAsLong() - watches.firstEntry().getValue().renewedNanos > LEASE.toNanos()) {
      close(watches.firstEntry().getKey());
    }
  }

  /** Whether {@link #tick} may have anything to do. */
  public boolean hasWork() {
    return !watches.isEmpty();
  }
}
