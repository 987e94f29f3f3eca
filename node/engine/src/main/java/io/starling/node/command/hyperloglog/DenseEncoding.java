package io.starling.node.command.hyperloglog;

/** Six bits for each register, least significant first: four registers in three bytes. */
final class DenseEncoding {
  static final int GROUP_BYTES = 3;

  private static final int BITS = 6;
  private static final int GROUP = 4;
  private static final int MASK = (1 << BITS) - 1;

  static final int BYTES = Registers.COUNT / GROUP * GROUP_BYTES;

  private DenseEncoding() {}

  static int groupOffset(int index) {
    return index / GROUP * GROUP_BYTES;
  }

  /** Raises a register in its group, which starts at {@code at}; false if it was as high. */
  static boolean raise(byte[] bytes, int at, int index, int rank) {
    int old = get(bytes, at, index);
    int flipped = (old ^ Math.max(old, rank)) << (index % GROUP * BITS);
    for (int i = 0; i < GROUP_BYTES; i++) {
      bytes[at + i] ^= (byte) (flipped >>> (i * Byte.SIZE));
    }
    return rank > old;
  }

  static void mergeInto(Registers registers, byte[] bytes) {
    for (int index = 0; index < Registers.COUNT; index++) {
      registers.raise(index, get(bytes, groupOffset(index), index));
    }
  }

  static byte[] encode(Registers registers) {
    byte[] bytes = new byte[BYTES];
    for (int index = 0; index < Registers.COUNT; index++) {
      raise(bytes, groupOffset(index), index, registers.get(index));
    }
    return bytes;
  }

  private static int get(byte[] bytes, int at, int index) {
    int group = (bytes[at] & 0xff) | (bytes[at + 1] & 0xff) << 8 | (bytes[at + 2] & 0xff) << 16;
    return (group >>> (index % GROUP * BITS)) & MASK;
  }
}
