package io.starling.node.command.sort;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.starling.node.command.ForeignKey;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.hash.HashValue;
import io.starling.node.command.paged.PagedValue;
import io.starling.node.command.string.StringValue;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import io.starling.storage.id.HashSlot;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A pattern of BY or GET: {@code #}, or a key with a {@code *} and perhaps a {@code ->field}. */
final class LookupPattern {
  private static final String ARROW = "->";

  private final byte[] pattern;
  private final int star;
  private final int keyEnd;

  LookupPattern(byte[] pattern) {
    Limits.checkPattern(pattern);
    String text = new String(pattern, ISO_8859_1);
    this.pattern = pattern;
    this.star = text.indexOf('*');
    int arrow = text.indexOf(ARROW, star + 1);
    this.keyEnd = arrow >= 0 && arrow + ARROW.length() < pattern.length ? arrow : pattern.length;
  }

  /** Whether it names no keys, or has a hash tag of this slot before its star. */
  boolean staysIn(int slot) {
    if (!namesKeys()) {
      return true;
    }
    String fixed = new String(pattern, 0, star, ISO_8859_1);
    int open = fixed.indexOf('{');
    return open >= 0 && fixed.indexOf('}', open) > open + 1 && HashSlot.of(pattern) == slot;
  }

  boolean namesKeys() {
    return star >= 0;
  }

  /**
   * The string or hash field that the pattern names for an element; null if there is none. A key of
   * another segment is refused.
   */
  byte @Nullable [] lookUp(SegmentView view, byte[] element) {
    if (!namesKeys()) {
      return pattern.length == 1 && pattern[0] == '#' ? element : null;
    }
    view.charge(Sort.unitsOf(pattern) + Sort.unitsOf(element));
    Key key =
        Key.of(
            ByteBuffer.allocate(keyEnd - 1 + element.length)
                .put(pattern, 0, star)
                .put(element)
                .put(pattern, star + 1, keyEnd - star - 1)
                .array());
    if (!view.holdsAllKeys() && !view.holds(key.bytes())) {
      throw ForeignKey.accessed(key.bytes());
    }
    Entry entry = view.get(key);
    view.countLookup(entry != null);
    boolean hasField = keyEnd < pattern.length;
    if (entry == null || entry.header().type() != (hasField ? ValueType.HASH : ValueType.STRING)) {
      return null;
    }
    return hasField
        ? HashValue.of(PagedValue.of(view, key, entry))
            .get(Arrays.copyOfRange(pattern, keyEnd + ARROW.length(), pattern.length))
        : StringValue.bytesOf(view, key, entry);
  }
}
