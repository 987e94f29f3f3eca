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
    if (length < bytesMin || (this == YES && RandomData.isLikely(array, offset, length))) {
      return null;
    }
    int storedBytesMax = this == YES ? length - length / SAVING_DIVISOR : Entry.VALUE_LENGTH_MAX;
    return CompressedString.compress(array, offset, length, storedBytesMax);
  }
}
