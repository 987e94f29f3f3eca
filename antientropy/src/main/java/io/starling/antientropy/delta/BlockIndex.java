package io.starling.antientropy.delta;

import io.starling.storage.record.RecordLayout;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Finds eight bytes among the aligned blocks of a write's bases. A block can displace another, so a
 * search may miss, and what it finds must be compared.
 */
final class BlockIndex {
  static final int BLOCK_BYTES = Long.BYTES;

  /** A place has the index of the entry above so many bits of offset. */
  private static final int OFFSET_BITS = 16;

  static final int VALUE_BYTES_MAX = 1 << OFFSET_BITS;
  static final int NOWHERE = -1;

  static final int ENTRIES_MAX = 1 << (Integer.SIZE - 1 - OFFSET_BITS);
  private static final int SLOT_BITS_MAX = 16;
  private static final long MULTIPLIER = 0x9e37_79b9_7f4a_7c15L;

  private int[] places = {};
  private int shift;

  /**
   * Replaces the contents.
   *
   * @param bytes about those of the bases that are searched; above 0
   */
  void fill(@Nullable Base[] bases, long bytes) {
    int bits = Math.min(SLOT_BITS_MAX, Long.SIZE - Long.numberOfLeadingZeros(bytes / 4 + 1));
    shift = Long.SIZE - bits;
    if (places.length < 1 << bits) {
      places = new int[1 << bits];
    }
    Arrays.fill(places, 0, 1 << bits, NOWHERE);
    for (int entry = 0; entry < Math.min(bases.length, ENTRIES_MAX); entry++) {
      Base base = bases[entry];
      if (base != null && base.searched()) {
        add(entry, base.value());
      }
    }
  }

  private void add(int entry, byte[] value) {
    // Backwards, so that of equal blocks the first stays, from which the longest match begins.
    for (int at = (value.length / BLOCK_BYTES - 1) * BLOCK_BYTES; at >= 0; at -= BLOCK_BYTES) {
      places[slot(value, at)] = place(entry, at);
    }
  }

  /** The place of a block that may equal the one at an offset; or {@link #NOWHERE}. */
  int find(byte[] value, int offset) {
    return places[slot(value, offset)];
  }

  static int place(int entry, int offset) {
    return (entry << OFFSET_BITS) | offset;
  }

  static int entryOf(int place) {
    return place >>> OFFSET_BITS;
  }

  static int offsetOf(int place) {
    return place & (VALUE_BYTES_MAX - 1);
  }

  private int slot(byte[] value, int offset) {
    return (int) ((RecordLayout.getLong(value, offset) * MULTIPLIER) >>> shift);
  }
}
