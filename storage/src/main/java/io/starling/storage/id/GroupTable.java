package io.starling.storage.id;

import io.starling.storage.id.proto.LayoutProto.KeyGroup;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the group of a key by the text that is hashed: its hash tag, or else all of it. */
final class GroupTable {

  private static final int FILTER_BITS = 4096;

  /** The table is sparse, so that most probes end at once. */
  private static final int PLACES_PER_GROUP = 8;

  private static final int GOLDEN_RATIO = 0x9E3779B9;

  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Place(int hash, byte[] prefix, KeyGroup group) {}

  /** By the hash of the prefix, with linear probing. */
  private final @Nullable Place[] places;

  /** Of the prefixes, ascending. */
  private final int[] lengths;

  /**
   * By the hash of as many bytes as the shortest prefix has. It spares most other keys the search.
   */
  private final BitSet filter = new BitSet(FILTER_BITS);

  /**
   * @param groups at least one; no prefix begins with another
   */
  GroupTable(List<KeyGroup> groups) {
    this.places = new Place[Integer.highestOneBit(groups.size()) * PLACES_PER_GROUP];
    this.lengths =
        groups.stream().mapToInt(group -> group.getPrefix().size()).distinct().sorted().toArray();
    for (KeyGroup group : groups) {
      byte[] prefix = group.getPrefix().toByteArray();
      filter.set(extend(0, prefix, 0, lengths[0]) & (FILTER_BITS - 1));
      int hash = extend(0, prefix, 0, prefix.length);
      int index = firstIndex(hash);
      while (places[index & (places.length - 1)] != null) {
        index++;
      }
      places[index & (places.length - 1)] = new Place(hash, prefix, group);
    }
  }

  /**
   * No prefix has a brace, so none matches beyond the end of a tag.
   *
   * @param start of the hashed text
   */
  @Nullable KeyGroup find(byte[] bytes, int start, int to) {
    int hash = 0;
    int hashed = start;
    for (int i = 0; i < lengths.length && lengths[i] <= to - start; i++) {
      hash = extend(hash, bytes, hashed, start + lengths[i]);
      hashed = start + lengths[i];
      if (i == 0 && !filter.get(hash & (FILTER_BITS - 1))) {
        return null;
      }
      KeyGroup group = withPrefix(hash, bytes, start, hashed);
      if (group != null) {
        return group;
      }
    }
    return null;
  }

  private @Nullable KeyGroup withPrefix(int hash, byte[] bytes, int from, int to) {
    for (int index = firstIndex(hash); ; index++) {
      Place place = places[index & (places.length - 1)];
      if (place == null) {
        return null;
      }
      if (place.hash == hash
          && Arrays.equals(place.prefix, 0, place.prefix.length, bytes, from, to)) {
        return place.group;
      }
    }
  }

  private static int firstIndex(int hash) {
    return (hash * GOLDEN_RATIO) >>> Short.SIZE;
  }

  private static int extend(int hash, byte[] bytes, int from, int to) {
    int extended = hash;
    for (int i = from; i < to; i++) {
      extended = 31 * extended + bytes[i];
    }
    return extended;
  }
}
