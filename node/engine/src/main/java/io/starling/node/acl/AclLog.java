package io.starling.node.acl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.EnumMap;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The latest denials on this node, newest first. Repeated ones share an entry. */
public final class AclLog {
  public static final int LENGTH_MAX = 10_000;

  private static final int TEXT_LENGTH_MAX = 1_024;
  private static final int GROUPED_ENTRIES_MAX = 10;
  private static final long GROUPED_MILLIS_MAX = 60_000;

  /**
   * @param context {@code toplevel}, {@code multi} or {@code lua}
   */
  public record Attempt(Denial.Reason reason, String context, String object, String user) {}

  /** The time and the client are those of the latest attempt. */
  public record Item(
      Attempt attempt, long count, long atMillis, String client, long id, long createdMillis) {}

  private final InstantSource clock;
  private final ArrayDeque<Item> items = new ArrayDeque<>();
  private final EnumMap<Denial.Reason, Long> totals = new EnumMap<>(Denial.Reason.class);
  private int capacity = 128;
  private long nextId;

  AclLog(InstantSource clock) {
    this.clock = clock;
  }

  public synchronized void add(Denial denial, String context, String user, String client) {
    String object =
        new String(
            denial.object(), 0, Math.min(denial.object().length, TEXT_LENGTH_MAX), ISO_8859_1);
    Attempt attempt = new Attempt(denial.reason(), context, object, shortened(user));
    long now = clock.millis();
    Optional<Item> same =
        items.stream()
            .limit(GROUPED_ENTRIES_MAX)
            .filter(item ->
                item.attempt().equals(attempt) && now - item.atMillis() <= GROUPED_MILLIS_MAX)
            .findFirst();
    same.ifPresent(items::remove);
    items.addFirst(
        new Item(
            attempt,
            same.map(Item::count).orElse(0L) + 1,
            now,
            shortened(client),
            same.map(Item::id).orElseGet(() -> nextId++),
            same.map(Item::createdMillis).orElse(now)));
    totals.merge(denial.reason(), 1L, Long::sum);
    while (items.size() > capacity) {
      items.removeLast();
    }
  }

  public synchronized List<Item> latest(long count) {
    return items.stream().limit(Math.max(0, count)).toList();
  }

  public double ageSeconds(Item item) {
    return Math.max(0, clock.millis() - item.atMillis()) / 1000.0;
  }

  /** Denials by reason since the start; {@link #clear} does not reset them. */
  public synchronized SortedMap<String, Long> totals() {
    SortedMap<String, Long> byName = new TreeMap<>();
    for (Denial.Reason reason : Denial.Reason.values()) {
      byName.put(reason.redisName(), totals.getOrDefault(reason, 0L));
    }
    return byName;
  }

  public synchronized void clear() {
    items.clear();
  }

  public synchronized int capacity() {
    return capacity;
  }

  /** Takes effect with the next denial. */
  public synchronized void resize(int entries) {
    capacity = entries;
  }

  private static String shortened(String text) {
    return text.substring(0, Math.min(text.length(), TEXT_LENGTH_MAX));
  }
}
