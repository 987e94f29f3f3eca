package io.starling.node.control.partition;

import com.google.protobuf.ByteString;
import io.starling.node.transfer.LayoutOrders;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds the narrowest prefixes that also cover the future keys of some transactions. A key is a
 * series of parts that end with a delimiter. Its stem is the key without the ids at its end.
 */
final class KeyStems {
  private static final String DELIMITERS = ":._-/|#";

  /** More different parts after one prefix are ids, whatever they look like. */
  private static final int NAMES_MAX = 16;

  /** A name may have a few digits, as in {@code v2} or {@code top10}. */
  private static final int NAME_DIGITS_MAX = 2;

  private final SortedMap<ByteString, Long> uses = sorted();

  private static <V> SortedMap<ByteString, V> sorted() {
    return new TreeMap<>(ByteString.unsignedLexicographicalComparator());
  }

  /** It ends with a delimiter, or is one of the keys. */
  static ByteString commonPrefix(List<ByteString> keys) {
    byte[] shortest =
        Collections.min(keys, Comparator.comparingInt(ByteString::size)).toByteArray();
    int length = Math.min(shortest.length, LayoutOrders.PREFIX_BYTES_MAX);
    for (ByteString key : keys) {
      int differs = Arrays.mismatch(shortest, key.toByteArray());
      length = differs < 0 ? length : Math.min(length, differs);
    }
    boolean whole =
        length == shortest.length
            && keys.stream()
                .allMatch(key ->
                    key.size() == shortest.length || isDelimiter(key.byteAt(shortest.length)));
    while (!whole && length > 0 && !isDelimiter(shortest[length - 1])) {
      length--;
    }
    return ByteString.copyFrom(shortest, 0, length);
  }

  /**
   * The stems of one transaction's keys. What they all share stays, even if it looks like an id.
   */
  static List<ByteString> of(List<ByteString> keys) {
    int shared = commonPrefix(keys).size();
    return keys.stream().map(key -> stem(key, shared)).distinct().toList();
  }

  private static ByteString stem(ByteString key, int shared) {
    int length = shared;
    for (int start = shared, end; start < key.size(); start = end) {
      end = endOfPart(key, start);
      if (end <= LayoutOrders.PREFIX_BYTES_MAX && isName(key.substring(start, end))) {
        length = end;
      }
    }
    return key.substring(0, length);
  }

  private static boolean isName(ByteString part) {
    int digits = 0;
    for (int i = 0; i < part.size(); i++) {
      digits += Character.isDigit(part.byteAt(i)) ? 1 : 0;
    }
    return digits <= NAME_DIGITS_MAX
        && !Character.isDigit(part.byteAt(0))
        && !isDelimiter(part.byteAt(0));
  }

  private static int endOfPart(ByteString key, int start) {
    int end = start;
    while (end < key.size() && !isDelimiter(key.byteAt(end))) {
      end++;
    }
    return Math.min(end + 1, key.size());
  }

  private static boolean isDelimiter(byte character) {
    return DELIMITERS.indexOf(character) >= 0;
  }

  /** Counts the stems of a transaction. */
  void add(List<ByteString> stems, long weight) {
    stems.forEach(stem -> uses.merge(stem, weight, Long::sum));
  }

  /**
   * The prefixes that were used at least so often, in order. None begins with another. An empty one
   * means that the keys have no usable prefix.
   */
  List<ByteString> prefixes(double usesMin) {
    List<ByteString> found = new ArrayList<>();
    collect(ByteString.EMPTY, uses, usesMin, found);
    return found;
  }

  private static void collect(
      ByteString prefix, Map<ByteString, Long> under, double usesMin, List<ByteString> found) {
    if (under.values().stream().mapToLong(Long::longValue).sum() < usesMin
        || found.stream().anyMatch(prefix::startsWith)) {
      return;
    }
    SortedMap<ByteString, Map<ByteString, Long>> longer = sorted();
    under.forEach((stem, count) -> {
      if (stem.size() > prefix.size()) {
        longer
            .computeIfAbsent(stem.substring(0, endOfPart(stem, prefix.size())), _ -> sorted())
            .put(stem, count);
      }
    });
    if (under.getOrDefault(prefix, 0L) >= usesMin || longer.size() > NAMES_MAX) {
      found.add(prefix);
    } else {
      longer.forEach((next, stems) -> collect(next, stems, usesMin, found));
    }
  }
}
