package io.starling.storage.id;

import io.starling.storage.id.proto.LayoutProto.KeyGroup;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the group of a key by the text that is hashed: its hash tag, or else all of it. */
final class GroupTable {
  private static final int FILTER_BITS = 4096;

  private final List<KeyGroup> groups;
  private final byte[][] prefixes;
  private final int shortest;

  /** By the hash of the first {@link #shortest} bytes. It spares most other keys the search. */
  private final BitSet filter = new BitSet(FILTER_BITS);

  /**
   * @param groups in the order of their prefixes, of which none begins with another
   */
  GroupTable(List<KeyGroup> groups) {
    this.groups = groups;
    this.prefixes =
        groups.stream().map(group -> group.getPrefix().toByteArray()).toArray(byte[][]::new);
    this.shortest = Arrays.stream(prefixes).mapToInt(prefix -> prefix.length).min().orElse(0);
    for (byte[] prefix : prefixes) {
      filter.set(bitOf(prefix, 0));
    }
  }

  @Nullable KeyGroup find(byte[] bytes, int from, int to) {
    int start = HashSlot.hashedFrom(bytes, from, to);
    if (to - start < shortest || !filter.get(bitOf(bytes, start))) {
      return null;
    }
    // No prefix has a brace, so none matches beyond the end of a tag.
    int low = 0;
    int high = prefixes.length - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      byte[] prefix = prefixes[middle];
      int order =
          Arrays.compareUnsigned(
              prefix, 0, prefix.length, bytes, start, Math.min(to, start + prefix.length));
      if (order == 0) {
        return groups.get(middle);
      } else if (order < 0) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return null;
  }

  private int bitOf(byte[] bytes, int start) {
    int hash = 0;
    for (int i = start; i < start + shortest; i++) {
      hash = 31 * hash + bytes[i];
    }
    return hash & (FILTER_BITS - 1);
  }
}
