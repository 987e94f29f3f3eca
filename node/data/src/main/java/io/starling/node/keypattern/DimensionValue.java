package io.starling.node.keypattern;

import com.dynatrace.hash4j.hashing.Hashing;
import java.util.HexFormat;

/**
 * One value of a dimension, such as {@code tenant=42}.
 *
 * @param dimension the name of a placeholder
 * @param value printable ASCII with {@code \xNN} for other bytes. A value above 64 bytes is cut and
 *     ends in a hash of the whole, so it is bounded and still distinct.
 */
public record DimensionValue(String dimension, String value) implements Comparable<DimensionValue> {
  private static final int BYTES_MAX = 64;
  private static final int PREFIX_BYTES = 44;

  /**
   * Reads {@code NAME=VALUE}, with the value as it is in keys or as reports show it.
   *
   * @throws IllegalArgumentException if the text has another form
   */
  public static DimensionValue parse(String text) {
    int equals = text.indexOf('=');
    if (equals < 0 || equals == text.length() - 1 || !isName(text.substring(0, equals))) {
      throw new IllegalArgumentException("write a dimension as NAME=VALUE, such as tenant=42");
    }
    byte[] value = Escapes.decode(text.substring(equals + 1));
    return of(text.substring(0, equals), value, 0, value.length);
  }

  static boolean isName(String text) {
    return text.matches("[A-Za-z][\\w-]{0,31}");
  }

  /** The value in a part of a key, without the braces of a hash tag around it. */
  static DimensionValue of(String dimension, byte[] key, int start, int end) {
    int from = start;
    int to = end;
    while (to - from > 2 && key[from] == '{' && key[to - 1] == '}') {
      from++;
      to--;
    }
    if (to - from <= BYTES_MAX) {
      return new DimensionValue(dimension, Escapes.encode(key, from, to));
    }
    long hash = Hashing.xxh3_64().hashBytesToLong(key, from, to - from);
    return new DimensionValue(
        dimension,
        Escapes.encode(key, from, from + PREFIX_BYTES) + "..." + HexFormat.of().toHexDigits(hash));
  }

  @Override
  public int compareTo(DimensionValue other) {
    int order = dimension.compareTo(other.dimension);
    return order != 0 ? order : value.compareTo(other.value);
  }

  /** The form that {@link #parse} reads. */
  @Override
  public String toString() {
    return dimension + "=" + value;
  }
}
