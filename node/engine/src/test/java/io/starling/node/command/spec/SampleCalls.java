package io.starling.node.command.spec;

import io.starling.node.command.Command;
import io.starling.node.command.table.CommandTable;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;

/** Random calls of any command, well formed as far as the positions of keys go. */
public final class SampleCalls {
  /** The rows that Redis 7.0 has too. */
  public static final List<Command> ROWS =
      CommandTable.byId().stream()
          .filter(row ->
              row.description().since().compareTo("7.1") < 0
                  && !row.name().startsWith("load")
                  && !row.name().startsWith("sentinel")
                  && !row.name().equals("client|levels")
                  && !row.name().equals("client|ordering"))
          .toList();

  private static final List<String> NAMES = List.of("a1", "a2", "b1", "b2", "c", "a*");

  private SampleCalls() {}

  public static String of(Command row, Random random) {
    String[] forms = forms(row).split("/", -1);
    String arguments =
        Pattern.compile("K")
            .matcher(forms[random.nextInt(forms.length)])
            .replaceAll(match -> NAMES.get(random.nextInt(NAMES.size())));
    return (row.name().replace('|', ' ') + " " + arguments).strip();
  }

  private static String forms(Command row) {
    String fewest = "K ".repeat(Math.abs(row.arity()) - (row.name().contains("|") ? 2 : 1));
    return switch (row.name()) {
      case "sintercard", "zdiff", "zinter", "zintercard", "zunion", "lmpop", "zmpop" ->
          "1 K x/2 K K x";
      case "blmpop", "bzmpop", "zdiffstore", "zinterstore", "zunionstore" -> "K 1 K x/K 2 K K x";
      case "eval", "evalsha", "fcall", "eval_ro", "evalsha_ro", "fcall_ro" ->
          "s 0 K/s 2 K K K/s 3 K";
      case "xread" -> "streams K 0/count 1 block 0 streams K K 0 0";
      case "xreadgroup" -> "group g c streams K 0/group streams c noack streams K K 0 0";
      case "sort" -> "K/K store K/K by store get K limit 0 1 store K store K";
      case "sort_ro" -> "K/K by K get K";
      case "georadius" -> "K 0 0 1 m/K 0 0 1 m store K/K 0 0 1 m count 1 storedist K";
      case "georadiusbymember" -> "K store 1 m/K x 1 m store K/K x 1 m asc storedist K";
      // Redis finds no key in a PFMERGE without sources, and so checks none.
      case "pfmerge" -> "K K/K K K";
      // Redis 7.0 lacks WITHSCORE.
      case "zrank", "zrevrank" -> "K K";
      case "set" -> "K get/K v get/K v ex 1";
      case "bitfield" -> "K/K get u8 0/K overflow sat get u8 0/K get u8 0 set u8 0 1/K get u8";
      default -> row.arity() > 0 ? fewest : fewest + "/" + fewest + "K K";
    };
  }
}
