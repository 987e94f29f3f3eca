package io.starling.node.transaction;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Holds many byte strings in few objects. The pause of a garbage collection grows with the number
 * of live objects, and must stay below a lease while a transaction has millions of keys.
 *
 * <p>Short strings are copied into shared blocks. A long one is kept as it is, so nobody may change
 * an array that was given to the arena or came from it.
 */
public final class ByteArena {
  private static final int SHARED_LENGTH_MAX = 1 << 10;
  private static final int BLOCK_BYTES_MIN = 64;
  private static final int BLOCK_BYTES_MAX = 16 << 10;

  // An address is the number of a block, then an offset and a length of 16 bits each.
  private static final int BLOCK_SHIFT = 32;
  private static final int OFFSET_SHIFT = 16;
  private static final int FIELD_MASK = 0xffff;

  /** In place of the length, for a string that has a block to itself. */
  private static final int WHOLE_BLOCK = FIELD_MASK;

  private final List<byte[]> blocks = new ArrayList<>();
  private int openBlock;
  private int openBlockBytes;
  private int openOffset;
  private long usedBytes;

  /** Includes the room in shared blocks that replaced strings have left. */
  public long usedBytes() {
    return usedBytes;
  }

  /** Returns the string's address, which is not negative. */
  public long add(byte[] bytes) {
    if (bytes.length > SHARED_LENGTH_MAX) {
      return addWhole(bytes);
    }
    if (openOffset + bytes.length >= openBlockBytes) {
      long wanted = Math.max(bytes.length, 2L * openBlockBytes);
      openBlockBytes = Math.clamp(wanted, BLOCK_BYTES_MIN, BLOCK_BYTES_MAX);
      openBlock = blocks.size();
      openOffset = 0;
      blocks.add(new byte[openBlockBytes]);
    }
    openOffset += bytes.length;
    usedBytes += bytes.length;
    return write(openBlock, openOffset - bytes.length, bytes);
  }

  /**
   * Returns the new address. A string that grows gets its own block, so that changing it again and
   * again takes no further room.
   */
  public long replace(long address, byte[] bytes) {
    if (lengthOf(address) == WHOLE_BLOCK) {
      usedBytes += bytes.length - blocks.set(blockOf(address), bytes).length;
      return address;
    }
    return bytes.length <= lengthOf(address)
        ? write(blockOf(address), offsetOf(address), bytes)
        : addWhole(bytes);
  }

  public byte[] get(long address) {
    byte[] block = blocks.get(blockOf(address));
    int offset = offsetOf(address);
    return lengthOf(address) == WHOLE_BLOCK
        ? block
        : Arrays.copyOfRange(block, offset, offset + lengthOf(address));
  }

  boolean matches(long address, byte[] bytes) {
    byte[] block = blocks.get(blockOf(address));
    int offset = offsetOf(address);
    int length = lengthOf(address) == WHOLE_BLOCK ? block.length : lengthOf(address);
    return Arrays.equals(block, offset, offset + length, bytes, 0, bytes.length);
  }

  private long addWhole(byte[] bytes) {
    blocks.add(bytes);
    usedBytes += bytes.length;
    return addressOf(blocks.size() - 1, 0, WHOLE_BLOCK);
  }

  private long write(int block, int offset, byte[] bytes) {
    System.arraycopy(bytes, 0, blocks.get(block), offset, bytes.length);
    return addressOf(block, offset, bytes.length);
  }

  private static long addressOf(long block, long offset, long length) {
    return block << BLOCK_SHIFT | offset << OFFSET_SHIFT | length;
  }

  private static int blockOf(long address) {
    return (int) (address >> BLOCK_SHIFT);
  }

  private static int offsetOf(long address) {
    return (int) (address >> OFFSET_SHIFT) & FIELD_MASK;
  }

  private static int lengthOf(long address) {
    return (int) address & FIELD_MASK;
  }
}
