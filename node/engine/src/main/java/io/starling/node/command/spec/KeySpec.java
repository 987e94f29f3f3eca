package io.starling.node.command.spec;

import io.starling.node.command.reply.Reply;
import java.util.ArrayList;
import java.util.List;

/**
 * A key specification of COMMAND INFO, which tells clients how to find some of a command's keys.
 *
 * @param begin where the search begins
 * @param find how the keys are found from there
 */
public record KeySpec(KeyUsage usage, Reply begin, Reply find) {
  /** One key after a keyword, which is searched from the argument at {@code from}. */
  public static KeySpec afterKeyword(String word, int from, KeyUsage usage) {
    return new KeySpec(usage, keyword(word, from), range(0, 1, 0));
  }

  /** The first half of the arguments after a keyword, as in {@code STREAMS a b 0 0}. */
  public static KeySpec halfAfterKeyword(String word, int from, KeyUsage usage) {
    return new KeySpec(usage, keyword(word, from), range(-1, 1, 2));
  }

  /** Keys that a client cannot find without parsing the command. */
  public static KeySpec unknown(KeyUsage usage) {
    return new KeySpec(usage, typed("unknown"), typed("unknown"));
  }

  /** The positions are those of {@link Keys}. */
  static KeySpec fixed(int first, int last, int step, KeyUsage usage) {
    return new KeySpec(usage, index(first), range(last < 0 ? last : last - first, step, 0));
  }

  static KeySpec counted(int countIndex, int step, KeyUsage usage) {
    return new KeySpec(
        usage, index(countIndex), typed("keynum", "keynumidx", 0, "firstkey", 1, "keystep", step));
  }

  public Reply toReply() {
    return pairs("flags", usage.toReply(), "begin_search", begin, "find_keys", find);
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
