package io.starling.node.rdb;

import io.starling.storage.entry.EntryHeader;
import java.util.HexFormat;

/**
 * A key of an RDB file.
 *
 * @param expireAtMillis its deadline, or {@link EntryHeader#NEVER}
 */
public record RdbKey(long database, byte[] name, long expireAtMillis) {
  private static final int SHOWN_BYTES_MAX = 256;

  /** One line of ASCII, with the name quoted as redis-cli reads it. */
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder("key \"");
    for (int i = 0; i < Math.min(name.length, SHOWN_BYTES_MAX); i++) {
      if (name[i] < ' ' || name[i] > '~' || name[i] == '"' || name[i] == '\\') {
        text.append("\\x").append(HexFormat.of().toHexDigits(name[i]));
      } else {
        text.append((char) name[i]);
      }
    }
    return text + (name.length > SHOWN_BYTES_MAX ? "\"..." : "\"") + " in database " + database;
  }
}
