package io.starling.node.control.partition;

import com.google.protobuf.ByteString;
import io.starling.node.sketch.Reservoir;
import io.starling.node.transfer.LayoutOrders;
import io.starling.storage.entry.Key;
import io.starling.storage.id.HashSlot;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds a prefix under which transactions keep crossing segments. They must also keep meeting at
 * one key: then they run one after the other anyway, and lose nothing by sharing an event loop.
 */
public final class GroupLearner {
  private static final int WINDOW_SECONDS = 10;
  private static final int BUSY_SECONDS_MIN = 8;
  private static final double PER_SECOND_MIN = 5;
  private static final double HOT_KEY_SHARE_MIN = 1.0 / 3;

  /** Of a prefix's transactions, so many must need all of it, and not just a longer one. */
  private static final double EXACT_SHARE_MIN = 0.1;

  private static final int PREFIXES_MAX = 32;
  private static final String DELIMITERS = ":._-/|#";

  private record Crossing(long second, ByteString prefix, List<Key> keys, int weight) {}

  /**
   * @param hotKey the key that most of its transactions use
   */
  public record Candidate(ByteString prefix, Key hotKey, String reason) {}

  private final Deque<Crossing> window = new ArrayDeque<>();
  private long second;

  /** Takes the transactions of one second, from each event loop. */
  public void observe(List<Reservoir.Sample<List<Key>>> samples) {
    second++;
    window.removeIf(crossing -> second - crossing.second() >= WINDOW_SECONDS);
    for (Reservoir.Sample<List<Key>> sample : samples) {
      for (List<Key> used : sample.items()) {
        // Scripts pass an empty name for a key that they do not need.
        List<Key> keys = used.stream().filter(key -> key.length() > 0).distinct().toList();
        ByteString prefix = commonPrefix(keys);
        if (!prefix.isEmpty()) {
          window.add(new Crossing(second, prefix, keys, sample.weight()));
        }
      }
    }
  }

  /**
   * It ends with a delimiter, or is one of the keys. An application that uses hash tags has chosen
   * its groups itself.
   */
  static ByteString commonPrefix(List<Key> keys) {
    if (keys.size() < 2
        || keys.stream().anyMatch(key -> HashSlot.hashedFrom(key.bytes(), 0, key.length()) > 0)) {
      return ByteString.EMPTY;
    }
    byte[] shortest = Collections.min(keys, Comparator.comparingInt(Key::length)).bytes();
    int length = Math.min(shortest.length, LayoutOrders.PREFIX_BYTES_MAX);
    for (Key key : keys) {
      int differs = Arrays.mismatch(shortest, key.bytes());
      length = differs < 0 ? length : Math.min(length, differs);
    }
    boolean whole =
        length == shortest.length
            && keys.stream()
                .allMatch(
                    key ->
                        key.length() == shortest.length
                            || isDelimiter(key.bytes()[shortest.length]));
    while (!whole && length > 0 && !isDelimiter(shortest[length - 1])) {
      length--;
    }
    return ByteString.copyFrom(shortest, 0, length);
  }

  private static boolean isDelimiter(byte character) {
    return DELIMITERS.indexOf(character) >= 0;
  }

  /** The shortest prefix comes first. */
  public List<Candidate> candidates() {
    Map<ByteString, Integer> exact = new LinkedHashMap<>();
    window.forEach(crossing -> exact.merge(crossing.prefix(), crossing.weight(), Integer::sum));
    return exact.entrySet().stream()
        .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
        .limit(PREFIXES_MAX)
        .flatMap(each -> judge(each.getKey(), each.getValue()).stream())
        .sorted(Comparator.comparingInt(candidate -> candidate.prefix().size()))
        .toList();
  }

  private Optional<Candidate> judge(ByteString prefix, int exact) {
    List<Crossing> under =
        window.stream().filter(crossing -> crossing.prefix().startsWith(prefix)).toList();
    double count = under.stream().mapToLong(Crossing::weight).sum();
    if (count < PER_SECOND_MIN * WINDOW_SECONDS
        || exact < EXACT_SHARE_MIN * count
        || under.stream().mapToLong(Crossing::second).distinct().count() < BUSY_SECONDS_MIN) {
      return Optional.empty();
    }
    Map.Entry<Key, Integer> hottest = hottest(under);
    // A queue under a longer prefix must not vouch for random pairs beside it.
    int exactUses =
        hottest(under.stream().filter(each -> each.prefix().equals(prefix)).toList()).getValue();
    double share = hottest.getValue() / count;
    return share < HOT_KEY_SHARE_MIN || exactUses < HOT_KEY_SHARE_MIN * exact
        ? Optional.empty()
        : Optional.of(
            new Candidate(
                prefix,
                hottest.getKey(),
                Math.round(count / WINDOW_SECONDS)
                    + " transactions a second crossed segments under this prefix, and "
                    + Math.round(100 * share)
                    + "% of them used one key."));
  }

  private static Map.Entry<Key, Integer> hottest(List<Crossing> crossings) {
    Map<Key, Integer> uses = new LinkedHashMap<>();
    for (Crossing each : crossings) {
      each.keys().forEach(key -> uses.merge(key, each.weight(), Integer::sum));
    }
    return Collections.max(uses.entrySet(), Map.Entry.comparingByValue());
  }
}
