package io.starling.node.command;

import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where a command's keys are among its arguments, the name being argument 0; as in Redis' COMMAND.
 *
 * @param first index of the first key, 0 if the command has none
 * @param last index of the last key; counted from the end if negative, -1 being the last argument
 * @param step from one key to the next
 * @param finder finds all keys if their positions depend on the arguments; otherwise null
 */
public record KeyRange(int first, int last, int step, @Nullable Finder finder) {
  /** Finds the keys of a command with an acceptable number of arguments. */
  @FunctionalInterface
  public interface Finder {
    /** Never throws: malformed arguments give fewer keys or none, and evaluation refuses them. */
    List<byte[]> keysOf(List<byte[]> arguments);
  }

  /** No key at all. */
  public static final KeyRange NONE = new KeyRange(0, 0, 0);

  /** The first argument. */
  public static final KeyRange ONE = new KeyRange(1, 1, 1);

  /** Every argument. */
  public static final KeyRange ALL = new KeyRange(1, -1, 1);

  /** Key and value in turn. */
  public static final KeyRange PAIRS = new KeyRange(1, -1, 2);

  /** The first two arguments. */
  public static final KeyRange TWO = new KeyRange(1, 2, 1);

  public KeyRange(int first, int last, int step) {
    this(first, last, step, null);
  }

  /** These keys, and as many more as the argument at {@code countIndex} says, right after it. */
  public KeyRange andCountedAt(int countIndex) {
    return new KeyRange(
        first,
        last,
        step,
        arguments -> {
          List<byte[]> keys = keysOf(arguments);
          keys.addAll(counted(arguments, countIndex));
          return keys;
        });
  }

  private static List<byte[]> counted(List<byte[]> arguments, int countIndex) {
    List<byte[]> rest = arguments.subList(countIndex + 1, arguments.size());
    try {
      long count = Integers.parseCount(arguments.get(countIndex));
      return count > rest.size() ? List.of() : rest.subList(0, (int) count);
    } catch (RefusedException malformed) {
      return List.of();
    }
  }

  /** The first key of a command; null if it names none. */
  public byte @Nullable [] firstKey(List<byte[]> arguments) {
    if (first > 0) {
      return arguments.get(first);
    }
    List<byte[]> keys = keysOf(arguments);
    return keys.isEmpty() ? null : keys.getFirst();
  }

  /** Whether there is no key at a fixed position. */
  public boolean isEmpty() {
    return first == 0;
  }

  /** The index of the last key in a command of so many arguments, its name included. */
  public int lastIndex(int argumentCount) {
    return last < 0 ? argumentCount + last : last;
  }

  /** The keys of a command with an acceptable number of arguments, in order. */
  public List<byte[]> keysOf(List<byte[]> arguments) {
    if (finder != null) {
      return finder.keysOf(arguments);
    }
    List<byte[]> keys = new ArrayList<>();
    if (!isEmpty()) {
      for (int i = first; i <= lastIndex(arguments.size()); i += step) {
        keys.add(arguments.get(i));
      }
    }
    return keys;
  }
}
