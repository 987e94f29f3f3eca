package io.starling.node.chains;

/**
 * Guesses a key's pattern by masking what looks like an identifier: {@code user:42:cart} becomes
 * {@code user:*:cart}. The result is short, printable ASCII whatever the key holds.
 */
final class KeyShape {
  private static final int KEY_BYTES_MAX = 128;
  private static final int WORD_BYTES_MAX = 24;

  /** Fewer letters before a number are likely the start of a hexadecimal identifier. */
  private static final int PREFIX_BYTES_MIN = 3;

  private KeyShape() {}

  static String of(byte[] key) {
    String shape = mask(key, /* secondPart= */ false);
    // Without an obvious identifier, assume one after the prefix, as in user:alice.
    return shape.indexOf('*') >= 0 ? shape : mask(key, /* secondPart= */ true);
  }

  private static String mask(byte[] key, boolean secondPart) {
    int length = Math.min(key.length, KEY_BYTES_MAX);
    StringBuilder shape = new StringBuilder(length);
    int parts = 0;
    int start = 0;
    while (start < length) {
      int end = start;
      while (end < length && !isSeparator(key[end])) {
        end++;
      }
      if (end > start) {
        parts++;
        boolean truncated = end == length && length < key.length;
        int kept = truncated || (secondPart && parts == 2) ? start : endOfName(key, start, end);
        for (int i = start; i < kept; i++) {
          shape.append((char) key[i]);
        }
        if (kept < end) {
          shape.append('*');
        }
      }
      if (end < length) {
        shape.append((char) key[end]);
      }
      start = end + 1;
    }
    return shape.toString();
  }

  /** The end of the word if the part is a word or a numbered word, and otherwise its start. */
  private static int endOfName(byte[] key, int start, int end) {
    int word = start;
    while (word < end && isWordByte(key[word])) {
      word++;
    }
    int number = word;
    while (number < end && key[number] >= '0' && key[number] <= '9') {
      number++;
    }
    boolean named = word == end || (number == end && word - start >= PREFIX_BYTES_MIN);
    return named && word - start <= WORD_BYTES_MAX ? word : start;
  }

  private static boolean isSeparator(byte b) {
    return b == ':' || b == '/' || b == '|' || b == '#' || b == '{' || b == '}';
  }

  private static boolean isWordByte(byte b) {
    return (b >= 'a' && b <= 'z') || (b >= 'A' && b <= 'Z') || b == '_' || b == '-' || b == '.';
  }
}
