package io.starling.node.command.element;

import io.starling.node.command.Glob;
import io.starling.node.command.ReplyList;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Ascii;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.paged.Dictionary;
import io.starling.node.command.paged.PagedValue;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** HSCAN, SSCAN and ZSCAN: {@code key cursor [MATCH pattern] [COUNT count]}. */
public final class ElementScan {
  private static final int COUNT_DEFAULT = 10;
  private static final int COUNT_MAX = 10_000;
  private static final int STEP_BYTES_MAX = 4 << 20;

  private final ReplyList found;
  private long count = COUNT_DEFAULT;
  private @Nullable Predicate<byte[]> pattern;
  private long bytes;

  /** Reads the options. As in Redis, that comes after the cursor and the key are checked. */
  public ElementScan(SegmentView view, List<byte[]> arguments) {
    found = new ReplyList(view);
    for (int i = 3; i < arguments.size(); i += 2) {
      boolean hasValue = i + 1 < arguments.size();
      if (hasValue && Ascii.spells(arguments.get(i), "count")) {
        count = Math.min(COUNT_MAX, Integers.parse(arguments.get(i + 1)));
      } else if (hasValue && Ascii.spells(arguments.get(i), "match")) {
        pattern = Glob.chargedTo(view, arguments.get(i + 1));
      } else {
        throw RefusedException.syntaxError();
      }
      if (count < 1) {
        throw RefusedException.syntaxError();
      }
    }
  }

  /**
   * The whole command on a {@link Dictionary}.
   *
   * @param shown turns a stored value into what follows its key in the reply; null for keys only
   */
  public static Reply scan(
      SegmentView view,
      List<byte[]> arguments,
      ValueType type,
      @Nullable UnaryOperator<byte[]> shown) {
    long from = cursor(arguments);
    Dictionary dictionary = new Dictionary(PagedValue.read(view, Key.of(arguments.get(1)), type));
    return dictionary.size() == 0
        ? empty()
        : new ElementScan(view, arguments).step(dictionary, from, shown);
  }

  public static long cursor(List<byte[]> arguments) {
    if (arguments.get(2).length > Entry.VALUE_LENGTH_MAX) {
      throw new RefusedException("invalid cursor");
    }
    String text = new String(arguments.get(2), StandardCharsets.ISO_8859_1);
    try {
      return text.startsWith("-")
          ? Long.parseLong(text)
          : Long.parseUnsignedLong(text.isEmpty() ? "0" : text);
    } catch (NumberFormatException malformed) {
      throw new RefusedException("invalid cursor");
    }
  }

  /** The reply for a missing key. */
  public static Reply empty() {
    return Reply.array(Reply.Bulk.of("0"), Reply.EMPTY_ARRAY);
  }

  /** One step from a cursor; see {@link #scan}. */
  private Reply step(Dictionary dictionary, long from, @Nullable UnaryOperator<byte[]> shown) {
    return reply(
        dictionary.scan(
            from,
            item -> {
              byte[] key = dictionary.keyAt(item);

              offer(key, shown == null ? null : () -> shown.apply(item.value()));
              return continuesAfter(key.length + item.valueLength());
            }));
  }

  /** Counts a visited element, and returns whether the step has room for another. */
  public boolean continuesAfter(int elementBytes) {
    bytes += elementBytes;
    return --count > 0 && bytes < STEP_BYTES_MAX;
  }

  /** Adds an element to the reply if it matches. */
  public void offer(byte[] key, @Nullable Supplier<byte[]> value) {
    if (pattern == null || pattern.test(key)) {
      found.add(key);
      if (value != null) {
        found.add(value.get());
      }
    }
  }

  public Reply reply(long nextCursor) {
    return Reply.array(new Reply.Bulk(Integers.format(nextCursor)), found.toArray());
  }
}
