package io.starling.node.lua.library;

import java.util.BitSet;

/** One element of a parsed Lua pattern. Sets of bytes are shared and never modified. */
sealed interface PatternItem {
  /** From {@code min} to {@code max} bytes of a set, as many as possible. */
  record Greedy(BitSet bytes, int min, int max) implements PatternItem {}

  /** Any number of bytes of a set, as few as possible. */
  record Lazy(BitSet bytes) implements PatternItem {}

  /**
   * A parenthesis: records the position in slot 2n where capture n starts, 2n + 1 where it ends.
   */
  record Mark(int slot) implements PatternItem {}

  /** {@code %1} to {@code %9}, with the capture counted from 0. */
  record BackReference(int capture) implements PatternItem {}

  /** {@code %bxy}. */
  record Balanced(int opening, int closing) implements PatternItem {}

  /** {@code %f[set]}. */
  record Frontier(BitSet bytes) implements PatternItem {}

  /** A final {@code $}. */
  record SubjectEnd() implements PatternItem {}

  /** A syntax error. Lua raises it only if the items before it have matched. */
  record Malformed(String message) implements PatternItem {}
}
