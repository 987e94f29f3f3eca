package io.starling.storage.entry;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * Recognises encrypted or compressed data, also in Base64 or hex, from about a hundred samples. It
 * can mistake data whose only repetitions are irregular and long.
 */
final class RandomData {
  private static final int SAMPLES = 32;

  /** Random bytes have 30 different values among the samples on average, and prose has 20. */
  private static final int DIFFERENT_BYTES_MIN = 27;

  /** Hex digits have 14 on average. */
  private static final int DIFFERENT_LETTERS_MIN = 12;

  private static final int STRIDES_MAX = 64;
  private static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

  private RandomData() {}

  /** Judges part of an array, of at least 512 bytes. */
  static boolean isLikely(byte[] array, int offset, int length) {
    return hasRandomSamples(array, offset, length) && !isPeriodic(array, offset, length);
  }

  private static boolean hasRandomSamples(byte[] array, int offset, int length) {
    long[] seen = new long[256 / Long.SIZE];
    int different = 0;
    boolean token = true;
    for (int i = 0; i < SAMPLES; i++) {
      int sample = Byte.toUnsignedInt(array[offset + i * (length / SAMPLES)]);
      long bit = 1L << (sample % Long.SIZE);
      different += (seen[sample / Long.SIZE] & bit) == 0 ? 1 : 0;
      seen[sample / Long.SIZE] |= bit;
      token &= isOfToken(sample);
    }
    return different >= (token ? DIFFERENT_LETTERS_MIN : DIFFERENT_BYTES_MIN);
  }

  private static boolean isOfToken(int c) {
    return (c < 0x80 && Character.isLetterOrDigit(c)) || "+/=-_".indexOf(c) >= 0;
  }

  /**
   * Compares the words at the first 32 offsets with those at every 32nd, which tries each period up
   * to 2 KiB once.
   */
  private static boolean isPeriodic(byte[] array, int offset, int length) {
    int[] first = new int[SAMPLES];
    long filter = 0;
    for (int i = 0; i < SAMPLES; i++) {
      first[i] = (int) INT.get(array, offset + i);
      filter |= bitOf(first[i]);
    }
    int strides = Math.min(STRIDES_MAX, (length - Integer.BYTES) / SAMPLES);
    for (int stride = 1; stride <= strides; stride++) {
      int word = (int) INT.get(array, offset + stride * SAMPLES);
      if ((filter & bitOf(word)) != 0 && contains(first, word)) {
        return true;
      }
    }
    return false;
  }

  private static long bitOf(int word) {
    return 1L << ((word * 0x9e37_79b9) >>> 26);
  }

  private static boolean contains(int[] words, int word) {
    for (int each : words) {
      if (each == word) {
        return true;
      }
    }
    return false;
  }
}
