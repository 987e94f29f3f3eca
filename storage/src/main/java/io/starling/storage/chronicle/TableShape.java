package io.starling.storage.chronicle;

import io.starling.storage.segment.StoreExtent;

/**
 * The dimensions of a Chronicle map. They are fixed when its file is made; a table grows by moving
 * into a larger one.
 *
 * <p>A slice, which Chronicle Map calls a segment, finds room by first fit: one of a few thousand
 * entries keeps that fast (a million in one costs 145 microseconds a write), and a thousand keep
 * what each slice costs by itself small. The shapes computed here assume that slices fill evenly;
 * {@link KeySpread} corrects them where they do not.
 *
 * @param chunkSize bytes of the unit of allocation
 * @param slices a power of two
 * @param entriesPerSlice planned; somewhat more fit
 * @param chunksPerSlice that hold keys, values and what Chronicle Map adds
 */
record TableShape(int chunkSize, int slices, int entriesPerSlice, int chunksPerSlice) {
  /**
   * For keys and values of common size: 512 entries of 150 bytes. Small, for most may stay empty.
   */
  static final TableShape ENTRIES = new TableShape(8, 1, 512, 512 * 19);

  /** For parts of large values, each a little under 32 KiB: 32 of them, one megabyte. */
  static final TableShape PARTS = new TableShape(2048, 1, 64, 32 * 16);

  private static final int ENTRIES_PER_SLICE_MAX = 3072;

  /** For a table of parts that has been emptied: room for two. */
  private static final TableShape PARTS_MIN = new TableShape(2048, 1, 64, 2 * 16);

  /** Capacity after shrinking, in percent of the content: well short of growing again. */
  private static final int SHRUNK_PERCENT = 180;

  /** Enough for slices to fill evenly: some 30 MB. */
  private static final int PARTS_PER_SLICE_MAX = 1024;

  private static final int GROWTH_PERCENT_MIN = 130;
  private static final int GROWTH_PERCENT_STEP = 3;

  /** Parts start to grow early; with the usual step a large table would be growing all the time. */
  private static final int PARTS_GROWTH_PERCENT_MIN = 150;

  /** To grow costs such a table more for its file than for its entries: it takes larger steps. */
  private static final int SMALL_BYTES_MAX = 192 << 10;

  private static final int SMALL_GROWTH_PERCENT_MIN = 150;
  private static final int SMALL_GROWTH_PERCENT_STEP = 20;

  /** Odd, for a loop has every second or fourth segment. */
  private static final int GROWTH_STEPS = 7;

  private static final int HEADER_BYTES = 20 * 1024;

  /** What others say of what is to come is believed so far. */
  private static final long EXPECTED_ENTRIES_MAX = 1L << 30;

  private static final long EXPECTED_BYTES_MAX = 1L << 40;
  private static final long CHUNKS_PER_SLICE_MAX = 1L << 26;

  /** With its index, a slice must stay below 2 GiB: offsets in it are ints. */
  private static final long SLICE_BYTES_LIMIT = 1L << 30;

  private static final long SLICE_ENTRIES_LIMIT = 1L << 24;

  /** A slice with room for more entries is scanned in parts. */
  private static final int SCANNED_ENTRIES_MAX = 8192;

  /** As many as a Merkle tree has leaves: a scan of one leaf then reads no other. */
  private static final int SCAN_SLICES_OF_LARGE = 1024;

  /** Growth does not reduce the capacity, unless that is more than this many times the content. */
  private static final int KEPT_CAPACITY_MAX = 4;

  /**
   * The shape for a store that is to hold so much: with a quarter more, as slices do not fill
   * evenly.
   */
  static TableShape holding(StoreExtent expected) {
    long entries = Math.min(expected.entries(), EXPECTED_ENTRIES_MAX) * 5 / 4;
    long chunks = Math.min(expected.bytes(), EXPECTED_BYTES_MAX) / ENTRIES.chunkSize * 5 / 4;
    if (entries <= ENTRIES.entriesPerSlice && chunks <= ENTRIES.chunksPerSlice) {
      return ENTRIES;
    }
    int slices = 1;
    while (entries / slices > ENTRIES_PER_SLICE_MAX || chunks / slices > CHUNKS_PER_SLICE_MAX) {
      slices *= 2;
    }
    int entriesPerSlice =
        rounded(Math.toIntExact(Math.max(ENTRIES.entriesPerSlice, entries / slices + 1)));
    int chunksPerSlice = rounded(Math.toIntExact(Math.max(entriesPerSlice, chunks / slices + 1)));
    return new TableShape(ENTRIES.chunkSize, slices, entriesPerSlice, chunksPerSlice);
  }

  /** The shape for the parts of a value and of another one like it: it is written in one go. */
  static TableShape partsFor(int valueLength) {
    int chunks = 2 * valueLength / PARTS.chunkSize;
    int entries = 2 * valueLength / PartRecords.PART_LENGTH;
    return new TableShape(
        PARTS.chunkSize,
        PARTS.slices,
        Math.max(PARTS.entriesPerSlice, entries),
        Math.max(PARTS.chunksPerSlice, chunks + entries));
  }

  /** A little more, so that tables that are to hold about as much have the same shape. */
  private static int rounded(int number) {
    int step = Math.max(1, Integer.highestOneBit(number) / 16);
    return (number + step - 1) / step * step;
  }

  /** Chunks that an entry takes. */
  int chunks(long keySize, long valueSize) {
    long bytes = lengthBefore(keySize, valueSize) + valueSize;
    return Math.toIntExact((bytes + chunkSize - 1) / chunkSize);
  }

  /** Bytes of an entry before its value: two lengths and the key. */
  static long lengthBefore(long keySize, long valueSize) {
    return stopBitLength(keySize) + keySize + stopBitLength(valueSize);
  }

  /**
   * The shape for what is stored now and a third to half as much again, so that an entry is moved
   * two or three times in the life of a table, and at most a third of a file is empty after it
   * grew; but for small ones.
   *
   * @param segment says how much more. Segments fill at the same pace, and with the same steps
   *     hundreds of them would be copied in the same second, by the one loop that they share
   * @param entries stored now
   * @param chunks taken now, with the entry that did not fit
   * @param largestChunks taken by that entry
   */
  TableShape grownFor(int segment, long entries, long chunks, int largestChunks) {
    int percent = growthPercent(segment);
    long wantedEntries = Math.max(ENTRIES_PER_SLICE_MAX / 8, entries * percent / 100);
    int wantedSlices = 1;
    while (wantedEntries / wantedSlices > entriesPerSliceMax()) {
      wantedSlices *= 2;
    }
    long kept = Math.min((long) chunksPerSlice * slices, KEPT_CAPACITY_MAX * chunks);
    long share = Math.max(chunks * percent / 100, kept);
    long wantedChunks = Math.max(share / wantedSlices, 2L * largestChunks);
    int wantedPerSlice = rounded(Math.toIntExact(wantedEntries / wantedSlices + 1));
    return new TableShape(
        chunkSize,
        wantedSlices,
        wantedPerSlice,
        rounded(Math.toIntExact(Math.max(wantedChunks, wantedPerSlice))));
  }

  /** The shape for a table of this kind that holds only this much. */
  TableShape shrunkFor(long entries, long chunks) {
    TableShape smallest = holdsParts() ? PARTS_MIN : ENTRIES;
    long wantedEntries = entries * SHRUNK_PERCENT / 100;
    long wantedChunks = chunks * SHRUNK_PERCENT / 100;
    int wantedSlices = 1;
    while (wantedEntries / wantedSlices > entriesPerSliceMax()) {
      wantedSlices *= 2;
    }
    int chunksEach =
        rounded(Math.toIntExact(Math.max(smallest.chunksPerSlice, wantedChunks / wantedSlices)));
    int entriesEach =
        rounded(Math.toIntExact(Math.max(smallest.entriesPerSlice, wantedEntries / wantedSlices)));
    return new TableShape(chunkSize, wantedSlices, Math.min(entriesEach, chunksEach), chunksEach);
  }

  /**
   * This capacity in another number of slices, each with room for at least so much, as far as a
   * slice {@linkplain #allowsSlice can have}.
   */
  TableShape divided(int count, long entriesEach, long chunksEach) {
    long entries = Math.max(entriesEach, (long) entriesPerSlice * slices / count);
    long chunks = Math.max(Math.max(chunksEach, entries), (long) chunksPerSlice * slices / count);
    return new TableShape(
        chunkSize,
        count,
        rounded((int) Math.min(entries, SLICE_ENTRIES_LIMIT)),
        rounded((int) Math.min(chunks, SLICE_BYTES_LIMIT / chunkSize)));
  }

  /** Whether one slice can have room for so much. */
  boolean allowsSlice(long entries, long chunks) {
    return entries <= SLICE_ENTRIES_LIMIT && chunks * chunkSize <= SLICE_BYTES_LIMIT;
  }

  /** The number of slices that scans and copies see: a multiple of {@link #slices}. */
  int scanSlices() {
    return entriesPerSlice > SCANNED_ENTRIES_MAX ? Math.max(slices, SCAN_SLICES_OF_LARGE) : slices;
  }

  /** Whether this is the shape of a table of parts of large values. */
  boolean holdsParts() {
    return chunkSize == PARTS.chunkSize;
  }

  /** Bytes available to entries. */
  long capacityBytes() {
    return (long) chunkSize * chunksPerSlice * slices;
  }

  /** For a slice of the usual size. */
  int entriesPerSliceMax() {
    return holdsParts() ? PARTS_PER_SLICE_MAX : ENTRIES_PER_SLICE_MAX;
  }

  private int growthPercent(int segment) {
    int steps = segment % GROWTH_STEPS;
    return capacityBytes() <= SMALL_BYTES_MAX
        ? SMALL_GROWTH_PERCENT_MIN + SMALL_GROWTH_PERCENT_STEP * steps
        : (holdsParts() && slices > 1 ? PARTS_GROWTH_PERCENT_MIN : GROWTH_PERCENT_MIN)
            + GROWTH_PERCENT_STEP * steps;
  }

  /** Roughly the length of the file, never less. */
  long fileBytes() {
    long lookup = 8L * 4 * entriesPerSlice;
    long slice = (long) chunksPerSlice * chunkSize + chunksPerSlice / 8 + lookup + 4096;
    return HEADER_BYTES + slices * slice;
  }

  private static int stopBitLength(long size) {
    return Math.max(1, (64 - Long.numberOfLeadingZeros(size) + 6) / 7);
  }
}
