package io.starling.node.importing.live;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.argument.Ascii;
import io.starling.node.command.table.CommandTable;
import io.starling.node.rdb.RdbVisitor;
import io.starling.node.remote.RespClient;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites the forms in which Redis and Valkey propagate writes, where Starling does not take them
 * as they are.
 */
public final class Translation {

  private static final int NAME_LENGTH_MAX = 64;

  private Translation() {}

  public static String name(List<byte[]> command) {
    return word(command, 0);
  }

  /** Empty for a command that changes no data. An unknown command is returned unchanged. */
  public static List<List<byte[]>> of(List<byte[]> command) {
    return switch (name(command)) {
      case "PING", "REPLCONF", "PUBLISH", "SPUBLISH", "PFCOUNT", "SCRIPT" -> List.of();
      case "XCFGSET", "XIDMPRECORD" -> List.of();
      case "SET" -> List.of(unconditional(command));
      case "MSETEX" -> separateSets(command);
      case "XADD" -> isDuplicate(command) ? List.of() : List.of(withoutNewerOptions(command));
      case "XTRIM" -> List.of(withoutNewerOptions(command));
      case "XDELEX" -> plainDeletion(command, 2);
      case "XACKDEL" -> plainDeletion(command, 3);
      case "XNACK" -> List.of(claimByNobody(command));
      case "FUNCTION" -> List.of(repeatable(command));
      case "RESTORE-ASKING" -> List.of(splice(command, 0, 1, "RESTORE"));
      case "HGETDEL" ->
          List.of(
              word(command, 2).equals("FIELDS")
                  ? splice(splice(command, 2, 4), 0, 1, "HDEL")
                  : command);
      case "HSETEX" -> List.of(withoutFieldOptions(fieldsLast(command, 2)));
      case "HEXPIRE", "HPEXPIRE", "HEXPIREAT", "HPEXPIREAT", "HGETEX" ->
          List.of(fieldsLast(command, 1));
      default -> List.of(command);
    };
  }

  /** Why Starling cannot run a result of {@link #of}; null if it has that command. */
  public static @Nullable String obstacle(List<byte[]> command) {
    Command row = CommandTable.find(command.getFirst());
    if (row != null
        && (row.is(CommandFlag.WRITE)
            || row.name().equals("function")
            || row.name().equals("xgroup"))) {
      return null;
    }
    return "Starling has no such write command";
  }

  /**
   * Why Starling has refused a result of {@link #of}: an option that it lacks, or else its error.
   */
  public static String reason(List<byte[]> command, String error) {
    String option = missingOption(command);
    return option == null ? error : "Starling does not support the option " + option;
  }

  private static @Nullable String missingOption(List<byte[]> command) {
    return switch (name(command)) {
      case "ZUNIONSTORE", "ZINTERSTORE" ->
          IntStream.range(4, command.size())
                  .anyMatch(at ->
                      word(command, at).equals("AGGREGATE")
                          && word(command, at + 1).equals("COUNT"))
              ? "AGGREGATE COUNT"
              : null;
      case "GEOSEARCHSTORE" ->
          IntStream.range(3, command.size()).anyMatch(at -> word(command, at).equals("BYPOLYGON"))
              ? "BYPOLYGON"
              : null;
      case "XADD", "XTRIM" ->
          streamOptions(command).stream()
              .map(at -> word(command, at))
              .filter(List.of("ACKED", "DELREF")::contains)
              .findAny()
              .orElse(null);
      default -> null;
    };
  }

  /** A line for the operator if {@link #of} leaves out something that the source keeps. */
  public static Optional<String> warning(List<byte[]> command, int database) {
    String name = name(command);
    boolean idempotent =
        name.equals("XCFGSET")
            || name.equals("XIDMPRECORD")
            || (name.equals("XADD") && isIdempotent(command));
    return idempotent && command.size() > 1
        ? Optional.of(
            "Warning: "
                + KeyDigests.describe(database, command.get(1))
                + ": "
                + RdbVisitor.IDEMPOTENCY_LOST)
        : Optional.empty();
  }

  /** The name of a command, and its first key. */
  public static String describe(List<byte[]> command, int database) {
    String name = name(command);
    int key =
        switch (name) {
          case "BITOP", "XGROUP", "MSETEX", "LMPOP", "ZMPOP" -> 2;
          case "EVAL", "EVALSHA", "FCALL" -> word(command, 2).equals("0") ? command.size() : 3;
          case "SWAPDB", "FLUSHDB", "FLUSHALL", "FUNCTION" -> command.size();
          default -> 1;
        };
    return name.substring(0, Math.min(name.length(), NAME_LENGTH_MAX)).replaceAll("[^!-~]", "?")
        + (key < command.size() ? " " + KeyDigests.describe(database, command.get(key)) : "");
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
    return Collections.unmodifiableList(sets);
  }

  /**
   * The source makes an approximate trim exact, but leaves its LIMIT, which only a replica may
   * ignore. KEEPREF is the default.
   */
  private static List<byte[]> withoutNewerOptions(List<byte[]> command) {
    List<byte[]> plain = command;
    for (int at : streamOptions(command).reversed()) {
      if (List.of("LIMIT", "KEEPREF", "IDMP", "IDMPAUTO").contains(word(command, at))) {
        plain = splice(plain, at, at + optionLength(command, at));
      }
    }
    return plain;
  }

  private static boolean isIdempotent(List<byte[]> xadd) {
    return streamOptions(xadd).stream().anyMatch(at -> word(xadd, at).startsWith("IDMP"));
  }

  /** Redis 8.8 also propagates an XADD that IDMP has rejected. It alone has been given no ID. */
  private static boolean isDuplicate(List<byte[]> xadd) {
    return isIdempotent(xadd) && idOfAddition(xadd).equals("*");
  }

  /** The ID that an XADD gives its entry. */
  public static String idOfAddition(List<byte[]> xadd) {
    List<Integer> options = streamOptions(xadd);
    return word(
        xadd, options.isEmpty() ? 2 : options.getLast() + optionLength(xadd, options.getLast()));
  }

  /** Where each option of XADD or XTRIM starts. */
  private static List<Integer> streamOptions(List<byte[]> command) {
    List<Integer> starts = new ArrayList<>();
    for (int at = 2; optionLength(command, at) > 0; at += optionLength(command, at)) {
      starts.add(at);
    }
    return starts;
  }

  private static int optionLength(List<byte[]> command, int at) {
    return switch (word(command, at)) {
      case "NOMKSTREAM", "KEEPREF", "DELREF", "ACKED" -> 1;
      case "LIMIT", "IDMPAUTO" -> 2;
      case "IDMP" -> 3;
      case "MAXLEN", "MINID" -> word(command, at + 1).matches("[=~]") ? 3 : 2;
      default -> 0;
    };
  }

  /**
   * Unchanged where the effect depends on the groups: with DELREF or ACKED, and for an XACKDEL of
   * several IDs, which deletes only the pending ones.
   */
  private static List<List<byte[]>> plainDeletion(List<byte[]> command, int options) {
    int ids = word(command, options).equals("KEEPREF") ? options + 1 : options;
    boolean acknowledges = options == 3;
    if (!word(command, ids).equals("IDS")
        || !word(command, ids + 1).equals(Integer.toString(command.size() - ids - 2))
        || (acknowledges && command.size() != ids + 3)) {
      return List.of(command);
    }
    List<byte[]> delete = splice(splice(command, 2, ids + 2), 0, 1, "XDEL");
    return acknowledges
        ? List.of(splice(splice(command, 3, ids + 2), 0, 1, "XACK"), delete)
        : List.of(delete);
  }

  /** {@code XNACK key group mode IDS count id... options}: see how a snapshot has such entries. */
  private static List<byte[]> claimByNobody(List<byte[]> command) {
    if (!word(command, 4).equals("IDS")) {
      return command;
    }
    List<byte[]> claim = splice(splice(command, 3, 6, "", "0"), 0, 1, "XCLAIM");
    claim.addAll(RespClient.words("TIME", "0", "JUSTID"));
    if (word(command, 3).equals("FATAL")
        && command.stream().skip(6).noneMatch(word -> Ascii.spells(word, "retrycount"))) {
      claim.addAll(RespClient.words("RETRYCOUNT", Long.toString(Long.MAX_VALUE)));
    }
    return claim;
  }

  /** Redis 8 also takes options after the fields. */
  private static List<byte[]> fieldsLast(List<byte[]> command, int wordsPerField) {
    int at = fieldsAt(command);
    String count = word(command, at + 1);
    int end =
        count.matches("[0-9]{1,8}")
            ? at + 2 + wordsPerField * Integer.parseInt(count)
            : command.size();
    if (end >= command.size()) {
      return command;
    }
    List<byte[]> moved = splice(command, at, end);
    moved.addAll(command.subList(at, end));
    return moved;
  }

  private static int fieldsAt(List<byte[]> command) {
    int at = 2;
    while (at < command.size() && !word(command, at).equals("FIELDS")) {
      at++;
    }
    return at;
  }

  /**
   * Its conditions held. If no option is left, it is an HSET, which a target of any level takes.
   */
  private static List<byte[]> withoutFieldOptions(List<byte[]> command) {
    List<byte[]> plain = command;
    for (int i = fieldsAt(command) - 1; i >= 2; i--) {
      plain = word(command, i).matches("F?[NX]X") ? splice(plain, i, i + 1) : plain;
    }
    return word(plain, 2).equals("FIELDS") ? splice(splice(plain, 2, 4), 0, 1, "HSET") : plain;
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
  public static String word(List<byte[]> command, int index) {
    return index < command.size()
        ? new String(command.get(index), US_ASCII).toUpperCase(Locale.ROOT)
        : "";
  }
}
