package io.starling.node.importing.live;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.node.remote.RespClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Rewrites the forms in which Redis and Valkey propagate writes, where Starling does not take them
 * as they are.
 */
final class Translation {
  private Translation() {}

  static String name(List<byte[]> command) {
    return word(command, 0);
  }

  /** Empty for a command that changes no data. An unknown command is returned unchanged. */
  static List<List<byte[]>> of(List<byte[]> command) {
    return switch (name(command)) {
      case "PING", "REPLCONF", "PUBLISH", "SPUBLISH", "PFCOUNT", "SCRIPT" -> List.of();
      case "SET" -> List.of(unconditional(command));
      case "MSETEX" -> separateSets(command);
      case "XADD", "XTRIM" -> List.of(withoutLimit(command));
      case "FUNCTION" -> List.of(repeatable(command));
      case "RESTORE-ASKING" -> List.of(splice(command, 0, 1, "RESTORE"));
      case "HGETDEL" ->
          List.of(
              word(command, 2).equals("FIELDS")
                  ? splice(splice(command, 2, 4), 0, 1, "HDEL")
                  : command);
      case "HSETEX" -> List.of(withoutFieldOptions(command));
      default -> List.of(command);
    };
  }

  /** A SET is propagated only if its condition held. */
  private static List<byte[]> unconditional(List<byte[]> set) {
    List<byte[]> plain = set;
    for (int i = 3; i < plain.size(); ) {
      switch (word(plain, i)) {
        case "NX", "XX", "GET" -> plain = splice(plain, i, i + 1);
        case "IFEQ", "IFNE", "IFDEQ", "IFDNE" -> plain = splice(plain, i, i + 2);
        default -> i++;
      }
    }
    return plain;
  }

  private static List<List<byte[]>> separateSets(List<byte[]> command) {
    String count = word(command, 1);
    int options =
        count.matches("[1-9][0-9]{0,7}") ? 2 + 2 * Integer.parseInt(count) : Integer.MAX_VALUE;
    if (options > command.size()) {
      return List.of(command);
    }
    List<List<byte[]>> sets = new ArrayList<>();
    for (int i = 2; i < options; i += 2) {
      List<byte[]> set = splice(command.subList(i, i + 2), 0, 0, "SET");
      set.addAll(command.subList(options, command.size()));
      sets.add(unconditional(set));
    }
    return sets;
  }

  /**
   * The source makes an approximate trim exact, but leaves its LIMIT, which only a replica may
   * ignore.
   */
  private static List<byte[]> withoutLimit(List<byte[]> command) {
    for (int i = 2; ; ) {
      switch (word(command, i)) {
        case "NOMKSTREAM" -> i++;
        case "MAXLEN", "MINID" -> i += word(command, i + 1).equals("=") ? 3 : 2;
        case "LIMIT" -> {
          return splice(command, i, i + 2);
        }
        default -> {
          return command;
        }
      }
    }
  }

  /** Unchanged if it sets an expiry. */
  private static List<byte[]> withoutFieldOptions(List<byte[]> command) {
    int i = 2;
    while (List.of("NX", "XX", "FNX", "FXX", "KEEPTTL").contains(word(command, i))) {
      i++;
    }
    return word(command, i).equals("FIELDS")
        ? splice(splice(command, 2, i + 2), 0, 1, "HSET")
        : command;
  }

  private static List<byte[]> repeatable(List<byte[]> function) {
    return switch (word(function, 1)) {
      case "LOAD" -> function.size() == 3 ? splice(function, 2, 2, "REPLACE") : function;
      case "RESTORE" ->
          function.size() < 3 || word(function, 3).equals("FLUSH")
              ? function
              : splice(function, 3, 4, "REPLACE");
      default -> function;
    };
  }

  private static List<byte[]> splice(List<byte[]> command, int from, int to, String... words) {
    List<byte[]> result = new ArrayList<>(command.subList(0, from));
    result.addAll(RespClient.words(words));
    result.addAll(command.subList(Math.min(to, command.size()), command.size()));
    return result;
  }

  /** In upper case; empty beyond the last argument. */
  static String word(List<byte[]> command, int index) {
    return index < command.size()
        ? new String(command.get(index), US_ASCII).toUpperCase(Locale.ROOT)
        : "";
  }
}
