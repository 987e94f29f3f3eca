package io.starling.storage.entry;

import org.jspecify.annotations.Nullable;

/** Which strings a primary stores as a {@link CompressedString}. */
public enum Compression {
  NO(Integer.MAX_VALUE),

  /** Those from 512 bytes on that it shortens by a quarter. */
  YES(512),

  /** For tests: all that are not empty, even if they grow. */
  ALWAYS(1);

  private static final int SAVING_DIVISOR = 4;
  private static final int SAMPLES = 32;

  /** Random bytes have 30 different values among the samples on average, and text has 20. */
  private static final int DIFFERENT_SAMPLES_MAX = 26;

  private final int bytesMin;

  Compression(int bytesMin) {
    this.bytesMin = bytesMin;
  }

  /** A shorter string is stored as it is. */
  public int bytesMin() {
    return bytesMin;
  }

  /** The stored value of the string in part of an array; null if it is stored as it is. */
  public byte @Nullable [] apply(byte[] array, int offset, int length) {
    if (length < bytesMin || (this == YES && looksRandom(array, offset, length))) {
      return null;
    }
    int storedBytesMax = this == YES ? length - length / SAVING_DIVISOR : Entry.VALUE_LENGTH_MAX;
    return CompressedString.compress(array, offset, length, storedBytesMax);
  }

  /** Tells encrypted or compressed data in a fraction of the time that LZ4 needs to give up. */
  private static boolean looksRandom(byte[] array, int offset, int length) {
    long[] seen = new long[256 / Long.SIZE];
    int different = 0;
    for (int i = 0; i < SAMPLES; i++) {
      int sample = Byte.toUnsignedInt(array[offset + i * (length / SAMPLES)]);
      long bit = 1L << (sample % Long.SIZE);
      different += (seen[sample / Long.SIZE] & bit) == 0 ? 1 : 0;
      seen[sample / Long.SIZE] |= bit;
    }
    return different > DIFFERENT_SAMPLES_MAX;
  }
}
