package io.starling.node.command.spec;

import io.starling.node.command.argument.Ascii;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RankRange;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.argument.ValueOptions;
import java.util.List;

/**
 * How much of each stored value a command returns, so that admission can pace large replies. Where
 * the arguments do not tell, the estimate is low: a high one would slow small reads of a large
 * value.
 */
public enum ReplyExtent {
  /** Nothing that grows with the value: a status, a number, or a few for each argument. */
  SMALL,
  /** It may be large, but only evaluation can tell, as for an intersection. Not paced. */
  UNKNOWN,
  WHOLE_STRING,
  /** The whole string if the options of SET include GET. */
  STRING_IF_GET,
  /** The bytes between the offsets that follow the key. */
  STRING_RANGE,
  ALL_ELEMENTS,
  ONE_ELEMENT,
  /** An element for each argument after the key. */
  ELEMENT_PER_ARGUMENT,
  /** As many elements as the argument after the key says; one without it. */
  COUNT_ARGUMENT,
  /** As many elements as a COUNT or LIMIT option says; one without it. */
  COUNT_OR_ONE,
  /** As many elements as a COUNT or LIMIT option says; all without it. */
  COUNT_OR_ALL,
  /** The elements between the ranks that follow the key. */
  RANK_RANGE,
  /** The elements between the scores, strings or IDs that follow the key. */
  BOUNDED_RANGE,
  /** One of the two ranges, by the options of ZRANGE. */
  RANK_OR_BOUNDED_RANGE;

  private static final long ALL = Long.MAX_VALUE;
  private static final List<String> OPEN_BOUNDS = List.of("-", "+", "-inf", "+inf", "inf");

  /** Whether it can only be large for a long string. */
  public boolean isOfStrings() {
    return this == WHOLE_STRING || this == STRING_IF_GET || this == STRING_RANGE;
  }

  /**
   * How many of a value's elements, or of a string's bytes, a call returns. May exceed the size.
   *
   * @param arguments as many as the command accepts
   * @param size the value's number of elements or bytes
   */
  public long elements(List<byte[]> arguments, int size) {
    return switch (this) {
      case SMALL, UNKNOWN -> 0;
      case STRING_IF_GET -> ValueOptions.setReturnsValue(arguments) ? ALL : 0;
      case WHOLE_STRING, ALL_ELEMENTS -> ALL;
      case ONE_ELEMENT -> 1;
      case ELEMENT_PER_ARGUMENT -> arguments.size() - 2L;
      case COUNT_ARGUMENT -> arguments.size() > 2 ? Math.abs(number(arguments.get(2))) : 1;
      case COUNT_OR_ONE -> count(arguments, 1);
      case COUNT_OR_ALL -> count(arguments, ALL);
      case RANK_RANGE, STRING_RANGE -> ranks(arguments, size);
      case BOUNDED_RANGE -> bounded(arguments);
      case RANK_OR_BOUNDED_RANGE ->
          isByRank(arguments) ? ranks(arguments, size) : bounded(arguments);
    };
  }

  private static boolean isByRank(List<byte[]> arguments) {
    return arguments.stream()
        .skip(4)
        .allMatch(word -> Ascii.spells(word, "rev") || Ascii.spells(word, "withscores"));
  }

  private static long ranks(List<byte[]> arguments, int size) {
    return RankRange.of(number(arguments.get(2)), number(arguments.get(3)), size).count();
  }

  private static long bounded(List<byte[]> arguments) {
    return count(arguments, isOpen(arguments.get(2)) && isOpen(arguments.get(3)) ? ALL : 1);
  }

  private static boolean isOpen(byte[] bound) {
    return OPEN_BOUNDS.stream().anyMatch(word -> Ascii.spells(bound, word));
  }

  private static long count(List<byte[]> arguments, long otherwise) {
    for (int i = 3; i < arguments.size(); i++) {
      if (Ascii.spells(arguments.get(i - 1), "count")
          || (i > 3 && Ascii.spells(arguments.get(i - 2), "limit"))) {
        long count = number(arguments.get(i));
        return count < 0 ? otherwise : count;
      }
    }
    return otherwise;
  }

  private static long number(byte[] text) {
    try {
      return Integers.parse(text);
    } catch (RefusedException refusedAtEvaluation) {
      return 0;
    }
  }
}
