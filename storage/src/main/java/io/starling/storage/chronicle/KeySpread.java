package io.starling.storage.chronicle;

/**
 * How the entries of a table are spread over the low bits of their hashes, and the shape that holds
 * them.
 *
 * <p>Those bits choose the slice, and all slices of a file are equally large. Keys that come from a
 * scan, as in a restore or a transfer, fill one slice after the other. Dividing such a table only
 * adds empty slices, so it keeps a few large ones until its keys cover enough of the hashes.
 */
final class KeySpread {
  /** A table may get up to this many times its slices in one resize. */
  private static final int CLASSES_PER_SCAN_SLICE = 4;

  /** A planned shape stands if each slice has this much of its content. */
  private static final double ROOM_MIN = 1.15;

  /** Slices of the usual size are worth a file of this many times the content, before any room. */
  private static final double SKEW_MAX = 3;

  private static final double UNEVEN_ROOM = 1.5;

  /** Large slices are divided only as far as that costs almost no space. */
  private static final double LARGE_SKEW_MAX = 1.25;

  private static final double LARGE_ROOM = 2;

  /** By the low bits of the hash: entries in the high half, plus chunks. */
  private final long[] classes;

  /** The same for each slice. */
  private final long[] slices;

  private record Load(long entries, long chunks) {
    static Load of(long packed) {
      int chunks = (int) packed;
      return new Load((packed - chunks) >> Integer.SIZE, chunks);
    }
  }

  /** For an empty table. */
  KeySpread(TableShape shape) {
    this.classes = new long[CLASSES_PER_SCAN_SLICE * shape.scanSlices()];
    this.slices = new long[shape.slices()];
  }

  /** Counts a change of the entry with this hash; negative for less. */
  void add(long keyHash, int entries, int chunks) {
    long change = ((long) entries << Integer.SIZE) + chunks;
    classes[(int) keyHash & (classes.length - 1)] += change;
    slices[(int) keyHash & (slices.length - 1)] += change;
  }

  /** The used fraction of the entry slots or chunks of a key's slice, whichever is higher. */
  double sliceFill(long keyHash, TableShape shape) {
    long packed = slices[(int) keyHash & (slices.length - 1)];
    return Math.max(
        (double) (packed >> Integer.SIZE) / shape.entriesPerSlice(),
        (double) (int) packed / shape.chunksPerSlice());
  }

  /**
   * A shape in which every slice has room for its entries and one more.
   *
   * @param planned for evenly spread keys; returned if it will do
   * @param moreChunks taken by that one more entry
   */
  TableShape fit(TableShape planned, int moreChunks) {
    int count = Math.min(planned.slices(), classes.length);
    Load fullest = fullest(count);
    if (count == planned.slices()
        && fullest.entries * ROOM_MIN < planned.entriesPerSlice()
        && withRoom(fullest, ROOM_MIN, moreChunks) <= planned.chunksPerSlice()) {
      return planned;
    }
    for (; count <= classes.length && skew(count) <= SKEW_MAX; count *= 2) {
      if (fullest(count).entries <= planned.entriesPerSliceMax()) {
        return sized(planned, count, UNEVEN_ROOM, moreChunks);
      }
    }
    count = 1;
    while (count < classes.length && dividesLargeSlices(planned, count)) {
      count *= 2;
    }
    return sized(planned, count, LARGE_ROOM, moreChunks);
  }

  private boolean dividesLargeSlices(TableShape planned, int count) {
    Load fullest = fullest(count);
    return (count < planned.slices() && skew(2 * count) <= LARGE_SKEW_MAX)
        || !planned.allowsSlice(
            (long) (fullest.entries * UNEVEN_ROOM), withRoom(fullest, UNEVEN_ROOM, 0));
  }

  private TableShape sized(TableShape planned, int count, double room, int moreChunks) {
    Load fullest = fullest(count);
    return planned.divided(
        count, (long) (fullest.entries * room) + 1, withRoom(fullest, room, moreChunks));
  }

  private static long withRoom(Load load, double room, int moreChunks) {
    return Math.max((long) (load.chunks * room), load.chunks + moreChunks);
  }

  /** How many times its share the fullest of so many slices would hold. */
  private double skew(int count) {
    Load all = fullest(1);
    Load fullest = fullest(count);
    return count
        * Math.max(
            (double) fullest.entries / Math.max(1, all.entries),
            (double) fullest.chunks / Math.max(1, all.chunks));
  }

  /** The most entries and the most chunks that any of so many slices would hold. */
  private Load fullest(int count) {
    long entriesMax = 0;
    long chunksMax = 0;
    for (int slice = 0; slice < count; slice++) {
      long entries = 0;
      long chunks = 0;
      for (int at = slice; at < classes.length; at += count) {
        Load load = Load.of(classes[at]);
        entries += load.entries;
        chunks += load.chunks;
      }
      entriesMax = Math.max(entriesMax, entries);
      chunksMax = Math.max(chunksMax, chunks);
    }
    return new Load(entriesMax, chunksMax);
  }
}
