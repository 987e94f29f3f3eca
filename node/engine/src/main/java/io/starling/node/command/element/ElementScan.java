package io.starling.node.command.element;

import io.starling.node.command.Glob;
import io.starling.node.command.ReplyList;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.ArgumentReader;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.paged.Cursor;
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
import org.jspecify.annotations.Nullable;

/** HSCAN, SSCAN and ZSCAN: {@code key cursor [MATCH pattern] [COUNT count] [NOVALUES|NOSCORES]}. */
public final class ElementScan {
  private static final int COUNT_DEFAULT = 10;
  private static final int COUNT_MAX = 10_000;
  private static final int STEP_BYTES_MAX = 4 << 20;

  private final ReplyList found;
  private long count = COUNT_DEFAULT;
  private @Nullable Predicate<byte[]> pattern;
  private long bytes;
  private boolean withValues;

  /** Reads the options. As in Redis, that comes after the cursor and the key are checked. */
  public ElementScan(SegmentView view, List<byte[]> arguments, ValueType type) {
    found = new ReplyList(view);
    withValues = type != ValueType.SET;
    for (ArgumentReader options = new ArgumentReader(arguments, 3); options.hasNext(); ) {
      if (options.take("count", 1)) {
        count = Math.min(COUNT_MAX, Integers.parse(options.next()));
      } else if (options.take("match", 1)) {
        pattern = Glob.chargedTo(view, options.next());
      } else if (options.take("novalues")) {
        omitValues(type == ValueType.HASH, "NOVALUES option can only be used in HSCAN");
      } else if (options.take("noscores")) {
        omitValues(type == ValueType.ZSET, "NOSCORES option can only be used in ZSCAN");
      } else {
        throw RefusedException.syntaxError();
      }
      if (count < 1) {
        throw RefusedException.syntaxError();
      }
    }
  }

  private void omitValues(boolean allowed, String refusal) {
    if (!allowed) {
      throw new RefusedException(refusal);
    }
    withValues = false;
  }

  public static Reply sscan(SegmentView view, List<byte[]> arguments) {
    long from = cursor(arguments);
    Dictionary set = new Dictionary(PagedValue.read(view, Key.of(arguments.get(1)), ValueType.SET));
    return set.size() == 0
        ? empty()
        : new ElementScan(view, arguments, ValueType.SET).step(set, from, item -> true);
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

  /** One step from a cursor. */
  public Reply step(Dictionary dictionary, long from, Predicate<Cursor> visible) {
    return reply(
        dictionary.scan(
            from,
            item -> {
              byte[] key = dictionary.keyAt(item);

              if (visible.test(item)) {
                offer(key, item::value);
              }
              return continuesAfter(key.length + item.valueLength());
            }));
  }

  /** Counts a visited element, and returns whether the step has room for another. */
  public boolean continuesAfter(int elementBytes) {
    bytes += elementBytes;
    return --count > 0 && bytes < STEP_BYTES_MAX;
  }

  /** Adds an element to the reply if it matches. */
  public void offer(byte[] key, Supplier<byte[]> value) {
    if (pattern == null || pattern.test(key)) {
      found.add(key);
      if (withValues) {
        found.add(value.get());
      }
    }
  }

  public Reply reply(long nextCursor) {
    return Reply.array(new Reply.Bulk(Integers.format(nextCursor)), found.toArray());
  }
}
