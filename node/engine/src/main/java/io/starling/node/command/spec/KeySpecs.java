package io.starling.node.command.spec;

import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.KeyRange;
import io.starling.node.command.reply.Reply;
import java.util.ArrayList;
import java.util.List;

/** The key specifications of COMMAND INFO, which tell clients how to find a command's keys. */
public final class KeySpecs {
  private static final Reply UNKNOWN = typed("unknown");
  private static final Reply SINGLE = range(0, 1, 0);
  private static final Reply COUNTED = typed("keynum", "keynumidx", 0, "firstkey", 1, "keystep", 1);
  private static final Reply FIRST_HALF = range(-1, 1, 2);

  private KeySpecs() {}

  public static List<Reply> of(Command command) {
    KeyUsage first = KeyUsage.ofFirstKey(command);
    KeyUsage others = KeyUsage.ofOtherKeys(command);
    Reply leading = spec(first, index(1), SINGLE);
    return switch (command.name()) {
      case "sintercard", "zdiff", "zinter", "zintercard", "zunion", "lmpop", "zmpop" ->
          List.of(spec(first, index(1), COUNTED));
      case "blmpop", "bzmpop", "eval", "evalsha", "fcall", "eval_ro", "evalsha_ro", "fcall_ro" ->
          List.of(spec(first, index(2), COUNTED));
      case "zdiffstore", "zinterstore", "zunionstore" ->
          List.of(leading, spec(others, index(2), COUNTED));
      case "xread" -> List.of(spec(first, keyword("STREAMS", 1), FIRST_HALF));
      case "xreadgroup" -> List.of(spec(first, keyword("STREAMS", 4), FIRST_HALF));
      case "sort_ro" -> List.of(leading, spec(first, UNKNOWN, UNKNOWN));
      case "sort" ->
          List.of(leading, spec(first, UNKNOWN, UNKNOWN), spec(others, UNKNOWN, UNKNOWN));
      case "georadius", "georadiusbymember" ->
          List.of(
              leading,
              spec(others, keyword("STORE", -command.arity()), SINGLE),
              spec(others, keyword("STOREDIST", -command.arity()), SINGLE));
      default -> atFixedPositions(command.keys(), first, others);
    };
  }

  public static Reply flags(KeyUsage usage) {
    return new Reply.Aggregate(
        Reply.Aggregate.Kind.SET, usage.flags().stream().<Reply>map(Reply.Status::new).toList());
  }

  /** Whether some call of the command names a key. Channels are not keys. */
  public static boolean hasKeys(Command command) {
    return !command.is(CommandFlag.PUBSUB)
        && (!command.keys().isEmpty() || command.keys().finder() != null);
  }

  private static List<Reply> atFixedPositions(KeyRange keys, KeyUsage first, KeyUsage others) {
    if (keys.isEmpty()) {
      return List.of();
    }
    return first == others
        ? List.of(from(keys.first(), keys, first))
        : List.of(spec(first, index(keys.first()), SINGLE), from(keys.first() + 1, keys, others));
  }

  private static Reply from(int start, KeyRange keys, KeyUsage usage) {
    return spec(
        usage,
        index(start),
        range(keys.last() < 0 ? keys.last() : keys.last() - start, keys.step(), 0));
  }

  private static Reply spec(KeyUsage usage, Reply begin, Reply find) {
    return pairs("flags", flags(usage), "begin_search", begin, "find_keys", find);
  }

  private static Reply index(int index) {
    return typed("index", "index", index);
  }

  private static Reply keyword(String word, int start) {
    return typed("keyword", "keyword", word, "startfrom", start);
  }

  private static Reply range(int last, int step, int limit) {
    return typed("range", "lastkey", last, "keystep", step, "limit", limit);
  }

  private static Reply typed(String type, Object... fields) {
    return pairs("type", type, "spec", pairs(fields));
  }

  private static Reply pairs(Object... namesAndValues) {
    List<Reply> items = new ArrayList<>();
    for (Object each : namesAndValues) {
      items.add(
          switch (each) {
            case Reply reply -> reply;
            case Integer number -> Reply.number(number);
            default -> Reply.Bulk.of(each.toString());
          });
    }
    return new Reply.Pairs(items);
  }
}
