package io.starling.storage.mapfile;

import net.openhft.chronicle.core.Memory;
import net.openhft.chronicle.core.OS;
import org.jspecify.annotations.Nullable;

/**
 * The free chunks of the slices of a map, and the counters of its entries, as {@link SliceIndex}
 * describes them.
 */
final class SliceCapacity {
  /** No chunk. */
  static final int NONE = -1;

  /** Entries from this size on use {@link SearchHints}. */
  private static final int LARGE_CHUNKS = 32;

  /** A smaller entry does so too, if it finds no room this close to the first free chunk. */
  private static final int SEARCH_CHUNKS_MAX = 4096;

  private static final Memory MEMORY = OS.memory();

  private final MapGeometry geometry;
  private final long base;
  private final long firstBitsOffset;
  private final @Nullable SearchHints[] hints;

  /**
   * @param base address of the map's first byte
   */
  SliceCapacity(MapGeometry geometry, long base) {
    this.geometry = geometry;
    this.base = base;
    this.firstBitsOffset = geometry.sliceOffset(0) + geometry.freeListOffset();
    this.hints = new SearchHints[geometry.slices()];
  }

  /**
   * Takes chunks in a row for one more entry.
   *
   * @return the first of them; {@link #NONE} if none were found soon, or the slice has as many
   *     entries as it takes
   */
  int take(long slice, int chunks) {
    long header = base + geometry.headersOffset() + slice * geometry.headerLength();
    int entries = MEMORY.readInt(header + SliceIndex.ENTRIES);
    int first = entries < geometry.entriesMax() ? allocate(slice, header, chunks) : NONE;
    if (first != NONE) {
      MEMORY.writeInt(header + SliceIndex.ENTRIES, entries + 1);
    }
    return first;
  }

  /**
   * Exchanges the chunks of an entry for another number of them. One that grows goes to the first
   * room that fits, even if it could stay: growing in place leaves a slice more fragmented.
   *
   * @return the first of the new ones, which may overlap the old; {@link #NONE} if none were found
   *     soon, and the entry keeps its own
   */
  int exchange(long slice, int first, int held, int wanted) {
    long header = base + geometry.headersOffset() + slice * geometry.headerLength();
    long bits = bitsOf(slice);
    if (wanted < held) {
      release(header, bits, first + wanted, first + held);
      return first;
    }
    if (wanted == held) {
      return first;
    }
    release(header, bits, first, first + held);
    int moved = allocate(slice, header, wanted);
    if (moved == NONE) {
      mark(bits, first, first + held);
    }
    return moved;
  }

  private long bitsOf(long slice) {
    return base + firstBitsOffset + slice * geometry.sliceLength();
  }

  private int allocate(long slice, long header, int chunks) {
    int lowest = MEMORY.readInt(header + SliceIndex.LOWEST_FREE);
    if (lowest < 0) {
      return NONE;
    }
    long bits = bitsOf(slice);
    SearchHints hint = hints[(int) slice];
    int first =
        chunks < LARGE_CHUNKS && (hint == null || hint.start(chunks) == 0)
            ? find(bits, lowest, lowest + (long) SEARCH_CHUNKS_MAX, chunks)
            : NONE;
    if (first == NONE) {
      first = findFromHint((int) slice, bits, lowest, chunks);
    }
    if (first == NONE) {
      return NONE;
    }
    mark(bits, first, first + chunks);
    if (first == lowest) {
      MEMORY.writeInt(header + SliceIndex.LOWEST_FREE, first + chunks);
    }
    return first;
  }

  private static void release(long header, long bits, int from, int to) {
    for (int word = from >>> 6; word << 6 < to; word++) {
      long at = bits + (long) word * Long.BYTES;
      MEMORY.writeLong(at, MEMORY.readLong(at) & ~mask(word, from, to));
    }
    if (from < MEMORY.readInt(header + SliceIndex.LOWEST_FREE)) {
      MEMORY.writeInt(header + SliceIndex.LOWEST_FREE, from);
    }
  }

  private int findFromHint(int slice, long bits, int lowest, int chunks) {
    SearchHints hint = hints[slice];
    if (hint == null) {
      hint = new SearchHints(geometry.entriesMax());
      hints[slice] = hint;
    }
    int first = find(bits, Math.max(lowest, hint.start(chunks)), geometry.chunks(), chunks);
    if (first == NONE) {
      hint.reset();
    } else {
      hint.found(chunks, first);
    }
    return first;
  }

  /** The first fit from a chunk on, searched a word at a time. */
  private int find(long bits, int from, long firstMax, int chunks) {
    long last = Math.min(geometry.chunks() - chunks, firstMax);
    long skipped = ~(-1L << from);
    int first = from;
    for (int start = from & -Long.SIZE; first <= last; start += Long.SIZE, skipped = 0) {
      long taken = MEMORY.readLong(bits + (start >>> 3)) | skipped;
      if (taken == -1) {
        first = start + Long.SIZE;
      } else if (start + Long.numberOfTrailingZeros(taken) - first >= chunks) {
        return first;
      } else if (taken != 0) {
        long fits = Long.bitCount(~taken) >= chunks ? runStarts(~taken, chunks) : 0;
        if (fits != 0) {
          first = start + Long.numberOfTrailingZeros(fits);
          return first <= last ? first : NONE;
        }
        first = start + Long.SIZE - Long.numberOfLeadingZeros(taken);
      }
    }
    return NONE;
  }

  /** The bits at which so many set bits in a row begin. */
  private static long runStarts(long word, int length) {
    long starts = word;
    int covered = 1;
    for (; 2 * covered < length && starts != 0; covered *= 2) {
      starts &= starts >>> covered;
    }
    return starts & (starts >>> (length - covered));
  }

  private static void mark(long bits, int from, int to) {
    for (int word = from >>> 6; word << 6 < to; word++) {
      long at = bits + (long) word * Long.BYTES;
      MEMORY.writeLong(at, MEMORY.readLong(at) | mask(word, from, to));
    }
  }

  /** The bits of a word that stand for chunks of a range. */
  private static long mask(int word, int from, int to) {
    int first = word << 6;
    long fromFirst = first >= from ? -1L : -1L << (from - first);
    long untilLast = to - first >= Long.SIZE ? -1L : (1L << (to - first)) - 1;
    return fromFirst & untilLast;
  }
}
