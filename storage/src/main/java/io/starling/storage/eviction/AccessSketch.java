package io.starling.storage.eviction;

import java.nio.ByteBuffer;

/**
 * Roughly when and how often each key of a segment was used, without storing the keys.
 *
 * <p>A key has a cell in each of two rows, by its placement hash, and shares it with others.
 * Sharing makes a key look used later and more often than it was, never the reverse, so the better
 * of the two cells is the estimate (Cormode and Muthukrishnan, "An improved data stream summary:
 * the count-min sketch"). The count is logarithmic and falls by one each minute without use, as in
 * Redis ("Using Redis as an LRU cache", section "The new LFU mode").
 */
public final class AccessSketch {
  private static final int ROWS = 2;
  private static final int COUNT_MAX = 255;
  private static final int COUNT_AT_FIRST = 5;
  private static final int LOG_FACTOR = 10;
  private static final int TICK_MILLIS = 100;
  private static final int TICKS_PER_DECAY = 60_000 / TICK_MILLIS;
  private static final long SPREAD = 0x9e3779b97f4a7c15L;

  private static final int CELL_BYTES = Integer.BYTES + 1;
  private static final int PART_HEADER_BYTES = 1 + 2 * Integer.BYTES;

  /** Leaves room for the earlier uses that {@link #merge} adds. An unused cell has tick 0. */
  private static final int START_TICK = 1 << 29;

  private final long startMillis;
  private int firstTick = START_TICK;
  private int rowBits;
  private int[] lastUseTicks;
  private byte[] counts;

  /**
   * A sketch of five bytes a cell.
   *
   * @param cells in each of the two rows: a power of two; about the number of keys that are in use
   * @param nowMillis on a clock that does not go back
   */
  public AccessSketch(int cells, long nowMillis) {
    this.rowBits = bitsOf(cells);
    this.startMillis = nowMillis;
    this.lastUseTicks = new int[ROWS * cells];
    this.counts = new byte[ROWS * cells];
  }

  private static int bitsOf(int cells) {
    if (Integer.bitCount(cells) != 1) {
      throw new IllegalArgumentException("the cell count must be a power of two, not " + cells);
    }
    return Integer.numberOfTrailingZeros(cells);
  }

  /** The cells in each row. */
  public int cells() {
    return 1 << rowBits;
  }

  /** The memory of a sketch with so many cells in each row. */
  public static long bytesOf(int cells) {
    return (long) ROWS * CELL_BYTES * cells;
  }

  /** Changes the number of cells. No key looks less used afterwards. */
  public void resize(int cells) {
    int oldBits = rowBits;
    int[] oldTicks = lastUseTicks;
    byte[] oldCounts = counts;
    rowBits = bitsOf(cells);
    lastUseTicks = new int[ROWS * cells];
    counts = new byte[ROWS * cells];
    for (int cell = 0; cell < oldTicks.length; cell++) {
      if (oldTicks[cell] != 0) {
        raise(oldBits, cell, oldTicks[cell], Byte.toUnsignedInt(oldCounts[cell]));
      }
    }
  }

  /** The number of parts that {@link #encode} makes. */
  public int partCount(int partCells) {
    return Math.ceilDiv(counts.length, partCells);
  }

  /** One part of the sketch, with ages instead of times. */
  public byte[] encode(int part, int partCells, long nowMillis) {
    int now = ticks(nowMillis);
    int from = part * partCells;
    int end = Math.min(counts.length, from + partCells);
    ByteBuffer out = ByteBuffer.allocate(PART_HEADER_BYTES + (end - from) * CELL_BYTES);
    out.put((byte) rowBits).putInt(from).putInt(now - firstTick);
    for (int cell = from; cell < end; cell++) {
      out.putInt(lastUseTicks[cell] == 0 ? -1 : now - lastUseTicks[cell]).put(counts[cell]);
    }
    return out.array();
  }

  /** Adds the uses in a part of another sketch, of any size. Ignores a malformed part. */
  public void merge(ByteBuffer part, long nowMillis) {
    if (part.remaining() < PART_HEADER_BYTES) {
      return;
    }
    int bits = part.get();
    int cell = part.getInt();
    int age = part.getInt();
    long end = (long) cell + part.remaining() / CELL_BYTES;
    if (bits < 0 || bits >= Integer.SIZE - 2 || cell < 0 || age < 0 || end > ROWS << bits) {
      return;
    }
    int now = ticks(nowMillis);
    firstTick = Math.min(firstTick, Math.max(1, now - age));
    for (; cell < end; cell++) {
      int idle = part.getInt();
      int count = Byte.toUnsignedInt(part.get());
      if (idle >= 0) {
        raise(bits, cell, Math.max(1, now - idle), count);
      }
    }
  }

  /** Adds a cell of a sketch of another size. A key's cell is given by the top bits of its hash. */
  private void raise(int otherBits, int otherCell, int tick, int count) {
    int spread = Math.max(0, rowBits - otherBits);
    int first = (otherCell >> Math.max(0, otherBits - rowBits)) << spread;
    for (int cell = first; cell < first + (1 << spread); cell++) {
      int later = Math.max(tick, lastUseTicks[cell]);
      counts[cell] =
          (byte) Math.max(decayed(cell, later), count - (later - tick) / TICKS_PER_DECAY);
      lastUseTicks[cell] = later;
    }
  }

  /**
   * Notes one use of a key.
   *
   * @param placementHash of the key
   * @param random 64 random bits, new for each call
   */
  public void used(long placementHash, long nowMillis, long random) {
    int now = ticks(nowMillis);
    int frequency = frequency(placementHash, nowMillis);
    int count = increased(Math.max(frequency, COUNT_AT_FIRST), random);
    for (int row = 0; row < ROWS; row++) {
      int cell = cell(row, placementHash);
      counts[cell] = (byte) Math.max(count, decayed(cell, now));
      lastUseTicks[cell] = now;
    }
  }

  /** Milliseconds since a key was last used, at least; since the first sketch was made if never. */
  public long idleMillis(long placementHash, long nowMillis) {
    int now = ticks(nowMillis);
    int idle = 0;
    for (int row = 0; row < ROWS; row++) {
      idle = Math.max(idle, now - lastUseTicks[cell(row, placementHash)]);
    }
    return (long) Math.min(idle, now - firstTick) * TICK_MILLIS;
  }

  /** How often a key was used lately, 0 to 255, on a logarithmic scale; at most. */
  public int frequency(long placementHash, long nowMillis) {
    int now = ticks(nowMillis);
    int frequency = COUNT_MAX;
    for (int row = 0; row < ROWS; row++) {
      frequency = Math.min(frequency, decayed(cell(row, placementHash), now));
    }
    return frequency;
  }

  private static int increased(int count, long random) {
    double probability = 1.0 / ((count - COUNT_AT_FIRST) * LOG_FACTOR + 1);
    boolean hit = (random >>> 11) * 0x1.0p-53 < probability;
    return hit ? Math.min(count + 1, COUNT_MAX) : count;
  }

  private int decayed(int cell, int now) {
    int count = Byte.toUnsignedInt(counts[cell]);
    return Math.max(0, count - (now - lastUseTicks[cell]) / TICKS_PER_DECAY);
  }

  private int cell(int row, long placementHash) {
    // The low bits say in which slice the key lies; the sketch takes others, mixed by the product.
    long mixed = (placementHash ^ (row * SPREAD)) * SPREAD;
    return (row << rowBits) + (rowBits == 0 ? 0 : (int) (mixed >>> (Long.SIZE - rowBits)));
  }

  private int ticks(long nowMillis) {
    return Math.clamp(
        START_TICK + (nowMillis - startMillis) / TICK_MILLIS, START_TICK, Integer.MAX_VALUE);
  }
}
