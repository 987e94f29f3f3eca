package io.starling.node.command.dump;

import io.starling.node.command.argument.ArgumentReader;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import io.starling.storage.entry.EntryHeader;

/**
 * The options of RESTORE. IDLETIME and FREQ are only checked: keys share the cells of the eviction
 * sketch, so one key's history cannot be set.
 */
record RestoreOptions(boolean replace, boolean absolute) {
  private static final int FREQUENCY_MAX = 255;

  static RestoreOptions parse(ArgumentReader words) {
    boolean replace = false;
    boolean absolute = false;
    boolean hasIdleTime = false;
    boolean hasFrequency = false;
    while (words.hasNext()) {
      if (words.take("replace")) {
        replace = true;
      } else if (words.take("absttl")) {
        absolute = true;
      } else if (!hasFrequency && words.take("idletime", 1)) {
        hasIdleTime = true;
        upTo(Long.MAX_VALUE, words.next(), "Invalid IDLETIME value, must be >= 0");
      } else if (!hasIdleTime && words.take("freq", 1)) {
        hasFrequency = true;
        upTo(FREQUENCY_MAX, words.next(), "Invalid FREQ value, must be >= 0 and <= 255");
      } else {
        throw RefusedException.syntaxError();
      }
    }
    return new RestoreOptions(replace, absolute);
  }

  long expireAtMillis(byte[] ttl, long nowMillis) {
    long millis = upTo(Long.MAX_VALUE, ttl, "Invalid TTL value, must be >= 0");
    if (millis == 0) {
      return EntryHeader.NEVER;
    }
    if (!absolute && millis > Long.MAX_VALUE - nowMillis) {
      throw new RefusedException("invalid expire time in 'restore' command");
    }
    return absolute ? millis : nowMillis + millis;
  }

  private static long upTo(long max, byte[] text, String refusal) {
    long number = Integers.parse(text);
    if (number < 0 || number > max) {
      throw new RefusedException(refusal);
    }
    return number;
  }
}
