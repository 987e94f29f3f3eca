package io.starling.node.command.argument;

import io.starling.storage.entry.Key;
import java.util.List;

/**
 * The arguments of LMPOP, ZMPOP and their blocking forms: {@code numkeys key... end [COUNT count]}.
 *
 * @param low whether to pop from the end with the lowest ranks
 */
public record MultiPop(List<Key> keys, boolean low, long count) {
  public static MultiPop parse(List<byte[]> arguments, int from, String lowWord, String highWord) {
    long keyCount =
        Integers.parse(arguments.get(from), 1, Long.MAX_VALUE, "numkeys should be greater than 0");
    if (keyCount >= arguments.size() - from - 1) {
      throw RefusedException.syntaxError();
    }
    int end = from + 1 + (int) keyCount;
    boolean low = isLow(arguments.get(end), lowWord, highWord);
    long count = 0;
    for (int i = end + 1; i < arguments.size(); i += 2) {
      if (count > 0 || i + 1 == arguments.size() || !Ascii.spells(arguments.get(i), "count")) {
        throw RefusedException.syntaxError();
      }
      count =
          Integers.parse(arguments.get(i + 1), 1, Long.MAX_VALUE, "count should be greater than 0");
    }
    return new MultiPop(
        arguments.subList(from + 1, end).stream().map(Key::of).toList(), low, Math.max(1, count));
  }

  /** Which of two words an argument is. */
  public static boolean isLow(byte[] argument, String lowWord, String highWord) {
    boolean low = Ascii.spells(argument, lowWord);
    if (!low && !Ascii.spells(argument, highWord)) {
      throw RefusedException.syntaxError();
    }
    return low;
  }
}
