package io.starling.node.lua.library;

import java.util.BitSet;
import java.util.HexFormat;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** The sets of bytes that a pattern names without brackets, in the C locale. Do not modify them. */
final class ByteClasses {
  static final int BYTES = 256;
  static final BitSet ANY = setOf(b -> true);

  private static final BitSet[] LITERAL =
      IntStream.range(0, BYTES).mapToObj(c -> setOf(b -> b == c)).toArray(BitSet[]::new);
  private static final BitSet[] ESCAPED = LITERAL.clone();

  static {
    define('a', Character::isLetter);
    define('c', Character::isISOControl);
    define('d', Character::isDigit);
    define('l', Character::isLowerCase);
    define('p', b -> b > ' ' && b <= '~' && !Character.isLetterOrDigit(b));
    define('s', b -> b == ' ' || (b >= '\t' && b <= '\r'));
    define('u', Character::isUpperCase);
    define('w', Character::isLetterOrDigit);
    define('x', HexFormat::isHexDigit);
    define('z', b -> b == 0);
  }

  private ByteClasses() {}

  static BitSet literal(int b) {
    return LITERAL[b];
  }

  /** What a byte stands for after {@code %}: a class if it names one, otherwise itself. */
  static BitSet escaped(int b) {
    return ESCAPED[b];
  }

  /** A class holds ASCII only. Its upper-case letter names the complement. */
  private static void define(char letter, IntPredicate member) {
    IntPredicate ascii = member.and(b -> b < 0x80);
    ESCAPED[letter] = setOf(ascii);
    ESCAPED[Character.toUpperCase(letter)] = setOf(ascii.negate());
  }

  private static BitSet setOf(IntPredicate member) {
    return IntStream.range(0, BYTES).filter(member).collect(BitSet::new, BitSet::set, BitSet::or);
  }
}
