package io.starling.chaos.scenario.overload;

import io.starling.node.settings.SettingText;
import io.starling.storage.entry.Entry;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The shape of one bulk load.
 *
 * @param name as given on the command line
 * @param appends whether it appends to one value per connection instead of setting many keys
 * @param depth unanswered commands per connection at most
 * @param oneTag whether all keys share a hash tag, and so a segment
 */
record BulkLoad(
    String name, boolean appends, int valueBytes, int connections, int depth, boolean oneTag) {
  private static final Pattern FORMAT =
      Pattern.compile("(set|append):(\\w+):([1-9]\\d{0,2})x([1-9]\\d{0,5})(:tag)?");
  private static final long DATA_BYTES = 256L << 20;
  private static final int KEYS_MAX = 200_000;

  static BulkLoad parse(String text) {
    Matcher parts = FORMAT.matcher(text);
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "expected set|append:SIZE:CONNECTIONSxDEPTH[:tag], such as set:100k:1x4000");
    }
    long bytes = SettingText.bytes(Objects.requireNonNull(parts.group(2)));
    if (bytes < Long.BYTES || bytes > Entry.VALUE_LENGTH_MAX) {
      throw new IllegalArgumentException("the size must be between 8b and 8mb");
    }
    return new BulkLoad(
        text,
        "append".equals(parts.group(1)),
        (int) bytes,
        Integer.parseInt(parts.group(3)),
        Integer.parseInt(parts.group(4)),
        parts.group(5) != null);
  }

  /** The keys that one connection writes in turn. */
  int keysPerConnection() {
    return (int) Math.max(1, Math.min(KEYS_MAX, DATA_BYTES / valueBytes) / connections);
  }
}
