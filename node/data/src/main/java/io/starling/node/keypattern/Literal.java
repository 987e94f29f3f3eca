package io.starling.node.keypattern;

import java.util.Arrays;

/** Fixed bytes in a pattern, with a Knuth-Morris-Pratt table so that a search takes linear time. */
final class Literal {
  private final byte[] bytes;
  private final int[] fallback;

  Literal(byte[] bytes) {
    this.bytes = bytes;
    this.fallback = new int[bytes.length];
    for (int i = 1; i < bytes.length; i++) {
      fallback[i] = advance(fallback[i - 1], bytes[i]);
    }
  }

  int length() {
    return bytes.length;
  }

  boolean isAt(byte[] key, int at) {
    return at + bytes.length <= key.length
        && Arrays.equals(bytes, 0, bytes.length, key, at, at + bytes.length);
  }

  /** The next position of this literal's first byte, or the key's length if there is none. */
  int findFirstByte(byte[] key, int from) {
    int at = bytes.length == 0 ? key.length : from;
    while (at < key.length && key[at] != bytes[0]) {
      at++;
    }
    return at;
  }

  /** The next position of this non-empty literal, or -1. */
  int find(byte[] key, int from) {
    int matched = 0;
    for (int at = from; at < key.length; at++) {
      matched = advance(matched, key[at]);
      if (matched == bytes.length) {
        return at + 1 - matched;
      }
    }
    return -1;
  }

  private int advance(int matched, byte next) {
    int length = matched;
    while (length > 0 && bytes[length] != next) {
      length = fallback[length - 1];
    }
    return bytes[length] == next ? length + 1 : 0;
  }
}
