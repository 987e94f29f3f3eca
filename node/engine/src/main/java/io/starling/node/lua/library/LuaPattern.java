package io.starling.node.lua.library;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Function;
import org.luaj.vm2.LuaString;

/**
 * A Lua pattern (reference manual 5.1, section 5.4.1), parsed into a sequence of items. Patterns
 * have no alternatives and no repeated groups, so the captures are known before any matching.
 */
final class LuaPattern {
  private static final int CAPTURES_MAX = 32;
  private static final int END = -1;

  private final LuaString text;
  private final int length;
  private final boolean anchored;
  private final List<PatternItem> items = new ArrayList<>();
  private int at;
  private int captureCount;

  /** A bit for each capture that lacks its closing parenthesis. */
  private int unclosed;

  /** A bit for each capture that is written {@code ()}. */
  private int positions;

  /**
   * Parses a pattern up to its first zero byte.
   *
   * @param mayAnchor false if a leading {@code ^} is an ordinary byte, as it is for gmatch
   */
  LuaPattern(LuaString text, boolean mayAnchor) {
    this.text = text;
    int zero = text.indexOf((byte) 0, 0);
    length = zero < 0 ? text.length() : zero;
    anchored = mayAnchor && accept('^');
    while (at < length) {
      items.add(readItem());
    }
  }

  boolean isAnchored() {
    return anchored;
  }

  List<PatternItem> items() {
    return items;
  }

  int captureCount() {
    return captureCount;
  }

  boolean isUnclosed(int capture) {
    return (unclosed & (1 << capture)) != 0;
  }

  boolean isPosition(int capture) {
    return (positions & (1 << capture)) != 0;
  }

  private PatternItem readItem() {
    int b = next();
    return switch (b) {
      case '(' -> openCapture();
      case ')' -> closeCapture();
      case '%' -> readEscape();
      case '[' -> readSet(this::withQuantifier);
      case '.' -> withQuantifier(ByteClasses.ANY);
      default ->
          b == '$' && at == length
              ? new PatternItem.SubjectEnd()
              : withQuantifier(ByteClasses.literal(b));
    };
  }

  private PatternItem openCapture() {
    if (captureCount == CAPTURES_MAX) {
      return malformed("too many captures");
    }
    if (accept(')')) {
      positions |= 1 << captureCount;
    } else {
      unclosed |= 1 << captureCount;
    }
    return new PatternItem.Mark(2 * captureCount++);
  }

  private PatternItem closeCapture() {
    if (unclosed == 0) {
      return malformed("invalid pattern capture");
    }
    int innermost = Integer.highestOneBit(unclosed);
    unclosed ^= innermost;
    return new PatternItem.Mark(2 * Integer.numberOfTrailingZeros(innermost) + 1);
  }

  private PatternItem readEscape() {
    int b = next();
    return switch (b) {
      case END -> malformed("malformed pattern (ends with '%')");
      case 'b' ->
          length - at < 2
              ? malformed("unbalanced pattern")
              : new PatternItem.Balanced(next(), next());
      case 'f' ->
          accept('[')
              ? readSet(PatternItem.Frontier::new)
              : malformed("missing '[' after '%f' in pattern");
      default ->
          Character.isDigit(b) ? backReference(b - '1') : withQuantifier(ByteClasses.escaped(b));
    };
  }

  private PatternItem backReference(int capture) {
    return capture < 0 || capture >= captureCount || isUnclosed(capture)
        ? malformed("invalid capture index")
        : new PatternItem.BackReference(capture);
  }

  private PatternItem withQuantifier(BitSet bytes) {
    if (accept('-')) {
      return new PatternItem.Lazy(bytes);
    } else if (accept('*')) {
      return new PatternItem.Greedy(bytes, 0, Integer.MAX_VALUE);
    } else if (accept('+')) {
      return new PatternItem.Greedy(bytes, 1, Integer.MAX_VALUE);
    }
    return new PatternItem.Greedy(bytes, accept('?') ? 0 : 1, 1);
  }

  /** Reads what follows an opening bracket. A closing bracket in first place is a member. */
  private PatternItem readSet(Function<BitSet, PatternItem> toItem) {
    boolean complement = accept('^');
    int first = at;
    while (at == first || !accept(']')) {
      accept('%');
      if (next() == END) {
        return malformed("malformed pattern (missing ']')");
      }
    }
    BitSet bytes = members(first, at - 1);
    if (complement) {
      bytes.flip(0, ByteClasses.BYTES);
    }
    return toItem.apply(bytes);
  }

  private BitSet members(int from, int to) {
    BitSet bytes = new BitSet(ByteClasses.BYTES);
    int index = from;
    while (index < to) {
      int b = text.luaByte(index++);
      if (b == '%') {
        bytes.or(ByteClasses.escaped(text.luaByte(index++)));
      } else if (to - index >= 2 && text.luaByte(index) == '-') {
        bytes.set(b, Math.max(b, text.luaByte(index + 1) + 1));
        index += 2;
      } else {
        bytes.set(b);
      }
    }
    return bytes;
  }

  /** Also ends the parsing, since no match gets past this item. */
  private PatternItem malformed(String message) {
    at = length;
    return new PatternItem.Malformed(message);
  }

  private int next() {
    return at < length ? text.luaByte(at++) : END;
  }

  private boolean accept(char expected) {
    boolean found = at < length && text.luaByte(at) == expected;
    at += found ? 1 : 0;
    return found;
  }
}
