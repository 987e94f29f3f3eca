package io.starling.node.control.partition;

import com.google.protobuf.ByteString;
import io.starling.node.sketch.Reservoir;
import io.starling.storage.entry.Key;
import io.starling.storage.id.HashSlot;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the prefixes of transactions that keep crossing segments. They must also keep meeting at
 * one key: then they run one after the other anyway, and lose nothing by sharing an event loop.
 */
public final class GroupLearner {
  private static final int WINDOW_SECONDS = 10;
  private static final int BUSY_SECONDS_MIN = 8;
  private static final double TRANSACTIONS_MIN = 5 * WINDOW_SECONDS;
  private static final double HOT_KEY_SHARE_MIN = 1.0 / 3;

  /** Of the transactions, so many must use a prefix. */
  private static final double PREFIX_SHARE_MIN = 0.05;

  private static final int HOT_KEYS_MAX = 32;

  private record Crossing(long second, List<ByteString> keys, List<ByteString> stems, int weight) {}

  /**
   * @param prefixes should share a home
   * @param hotKey the key that most of their transactions use
   */
  public record Candidate(List<ByteString> prefixes, ByteString hotKey, String reason) {}

  private final Deque<Crossing> window = new ArrayDeque<>();
  private long second;

  /** Takes the transactions of one second, from each event loop. */
  public void observe(List<Reservoir.Sample<List<Key>>> samples) {
    second++;
    window.removeIf(crossing -> second - crossing.second() >= WINDOW_SECONDS);
    for (Reservoir.Sample<List<Key>> sample : samples) {
      for (List<Key> used : sample.items()) {
        // Scripts pass an empty name for a key that they do not need.
        List<ByteString> keys =
            used.stream()
                .filter(key -> key.length() > 0)
                .map(key -> ByteString.copyFrom(key.bytes()))
                .distinct()
                .toList();
        // An application that uses hash tags has chosen its groups itself.
        if (keys.size() > 1 && used.stream().noneMatch(GroupLearner::hasHashTag)) {
          window.add(new Crossing(second, keys, KeyStems.of(keys), sample.weight()));
        }
      }
    }
  }

  private static boolean hasHashTag(Key key) {
    return HashSlot.hashedFrom(key.bytes(), 0, key.length()) > 0;
  }

  /** The one with the busiest key comes first. */
  public List<Candidate> candidates() {
    Map<ByteString, Long> uses = new LinkedHashMap<>();
    for (Crossing each : window) {
      each.keys().forEach(key -> uses.merge(key, (long) each.weight(), Long::sum));
    }
    List<Candidate> found = new ArrayList<>();
    uses.entrySet().stream()
        .filter(each -> each.getValue() >= HOT_KEY_SHARE_MIN * TRANSACTIONS_MIN)
        .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
        .limit(HOT_KEYS_MAX)
        .map(Map.Entry::getKey)
        .forEachOrdered(key -> {
          if (found.stream().noneMatch(other -> covers(other.prefixes(), key))) {
            judge(key).ifPresent(found::add);
          }
        });
    return found;
  }

  /** Counts the transactions of a key, and all others that share a prefix with those. */
  private Optional<Candidate> judge(ByteString hotKey) {
    List<Crossing> own = window.stream().filter(each -> each.keys().contains(hotKey)).toList();
    List<ByteString> ownPrefixes = prefixesOf(own);
    List<Crossing> related =
        window.stream()
            .filter(each -> each.keys().stream().anyMatch(key -> covers(ownPrefixes, key)))
            .toList();
    double count = count(related);
    double share = count(own) / count;
    if (count < TRANSACTIONS_MIN
        || share < HOT_KEY_SHARE_MIN
        || related.stream().mapToLong(Crossing::second).distinct().count() < BUSY_SECONDS_MIN) {
      return Optional.empty();
    }
    List<ByteString> prefixes = prefixesOf(related);
    return prefixes.contains(ByteString.EMPTY) || !covers(prefixes, hotKey)
        ? Optional.empty()
        : Optional.of(
            new Candidate(
                prefixes,
                hotKey,
                Math.round(count / WINDOW_SECONDS)
                    + " transactions a second crossed segments, and "
                    + Math.round(100 * share)
                    + "% of them used one key."));
  }

  private static List<ByteString> prefixesOf(List<Crossing> crossings) {
    KeyStems stems = new KeyStems();
    crossings.forEach(each -> stems.add(each.stems(), each.weight()));
    return stems.prefixes(PREFIX_SHARE_MIN * count(crossings));
  }

  private static boolean covers(List<ByteString> prefixes, ByteString key) {
    return prefixes.stream().anyMatch(key::startsWith);
  }

  private static double count(List<Crossing> crossings) {
    return crossings.stream().mapToDouble(Crossing::weight).sum();
  }
}
