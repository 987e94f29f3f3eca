package io.starling.node.command.zset;

import io.starling.node.command.paged.Tree;
import java.util.Arrays;

/**
 * Keys whose byte order is the order of a sorted set: a score, then the member.
 *
 * <p>The score's sign and magnitude become one unsigned number. It is written seven bits a byte
 * from the top, without trailing zeros, and the low bit of a byte says that another follows. An
 * integer below 1,024 takes at most three bytes. Both zeros are stored as +0.
 */
final class OrderKeys {
  private static final int GROUP_BITS = 7;
  private static final int TOP_BYTE_SHIFT = Long.SIZE - Byte.SIZE;

  private OrderKeys() {}

  static byte[] of(double score, byte[] member) {
    return encode(ordinal(score), member);
  }

  /** A key just below, or just above, all keys with this score. */
  static byte[] bound(double score, boolean above) {
    return encode(ordinal(score) + (above ? 1 : 0), Tree.EMPTY);
  }

  private static long ordinal(double score) {
    long magnitude = Double.doubleToRawLongBits(Math.abs(score));
    return (score < 0 ? -magnitude : magnitude) ^ Long.MIN_VALUE;
  }

  private static byte[] encode(long ordinal, byte[] member) {
    int length = Math.ceilDiv(Long.SIZE - Long.numberOfTrailingZeros(ordinal), GROUP_BITS);
    byte[] key = new byte[length + member.length];
    for (int i = 0; i < length; i++) {
      key[i] = (byte) (((ordinal << (GROUP_BITS * i)) >>> TOP_BYTE_SHIFT) | 1);
    }
    key[length - 1]--;
    System.arraycopy(member, 0, key, length, member.length);
    return key;
  }

  static int scoreLength(byte[] key) {
    int last = 0;
    while ((key[last] & 1) != 0) {
      last++;
    }
    return last + 1;
  }

  static double score(byte[] key) {
    long ordinal = 0;
    for (int i = scoreLength(key) - 1; i >= 0; i--) {
      ordinal = (ordinal >>> GROUP_BITS) | ((key[i] & 0xfeL) << TOP_BYTE_SHIFT);
    }
    long signed = ordinal ^ Long.MIN_VALUE;
    return signed < 0 ? -Double.longBitsToDouble(-signed) : Double.longBitsToDouble(signed);
  }

  static byte[] member(byte[] key) {
    return Arrays.copyOfRange(key, scoreLength(key), key.length);
  }

  static boolean hasMember(byte[] key, byte[] member) {
    return Arrays.equals(key, scoreLength(key), key.length, member, 0, member.length);
  }
}
