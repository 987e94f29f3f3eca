package io.starling.node.command.packed;

import java.util.Arrays;

/** A growing list of byte strings that share large arrays. Access by index takes O(1). */
public final class PackedBytes {
  private static final int BLOCK_BYTES_MIN = 256;
  private static final int BLOCK_BYTES_MAX = 256 << 10;
  private static final int SHARED_BYTES_MAX = BLOCK_BYTES_MAX / 8;
  private static final int FIELD_BITS = 19;
  private static final int FIELD_MASK = (1 << FIELD_BITS) - 1;

  /** In place of a length: the string has a block of its own. */
  private static final int WHOLE_BLOCK = FIELD_MASK;

  private static final int ROW_BITS = 14;
  private static final int ROW_LENGTH = 1 << ROW_BITS;

  private byte[][] blocks = {new byte[BLOCK_BYTES_MIN]};
  private int blockCount = 1;
  private int openBlock;
  private int openBytes;

  /** The block, offset and length of each string, in rows. */
  private long[][] places = {new long[16]};

  private int size;
  private long blockBytes = BLOCK_BYTES_MIN;

  /** Adds a string of zeros for the caller to fill, and returns its index. */
  public int add(int length) {
    if (length > SHARED_BYTES_MAX) {
      return place(addBlock(length), 0, WHOLE_BLOCK);
    }
    if (length > blocks[openBlock].length - openBytes) {
      openBlock = addBlock(Math.clamp(2L * blocks[openBlock].length, length, BLOCK_BYTES_MAX));
      openBytes = 0;
    }
    openBytes += length;
    return place(openBlock, openBytes - length, length);
  }

  public int size() {
    return size;
  }

  public long heapBytes() {
    return blockBytes + (long) Long.BYTES * size;
  }

  /** The array in which a string lies. */
  public byte[] array(int index) {
    return blocks[(int) (placeOf(index) >>> (2 * FIELD_BITS))];
  }

  public int offset(int index) {
    return (int) (placeOf(index) >>> FIELD_BITS) & FIELD_MASK;
  }

  public int length(int index) {
    int length = (int) placeOf(index) & FIELD_MASK;
    return length == WHOLE_BLOCK ? array(index).length : length;
  }

  private long placeOf(int index) {
    return places[index >>> ROW_BITS][index & (ROW_LENGTH - 1)];
  }

  private int addBlock(int length) {
    if (blockCount == blocks.length) {
      blocks = Arrays.copyOf(blocks, 2 * blockCount);
    }
    blocks[blockCount] = new byte[length];
    blockBytes += length;
    return blockCount++;
  }

  private int place(long block, long offset, int length) {
    int row = size >>> ROW_BITS;
    int column = size & (ROW_LENGTH - 1);
    if (row == places.length) {
      places = Arrays.copyOf(places, 2 * row);
    }
    if (row > 0 && column == 0) {
      places[row] = new long[ROW_LENGTH];
    } else if (column == places[row].length) {
      places[row] = Arrays.copyOf(places[row], 4 * column);
    }
    places[row][column] = (block << (2 * FIELD_BITS)) | (offset << FIELD_BITS) | length;
    size = Math.incrementExact(size);
    return size - 1;
  }
}
