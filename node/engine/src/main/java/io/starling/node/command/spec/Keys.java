package io.starling.node.command.spec;

import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where a command's keys are, and what it does with them. Routing, ACLs and COMMAND all read this
 * one description. Positions count the command's name as argument 0.
 *
 * @param first index of the first key, 0 if no key has a fixed position
 * @param last index of the last key; counted from the end if negative, -1 being the last argument
 * @param step from one key to the next
 * @param finder finds all keys if their positions depend on the arguments; otherwise null
 * @param specs the first has the usage of the first key, and the last that of all other keys
 * @param variableUsage finds the usage in the arguments if it is {@link KeyUsage#VARIABLE}
 * @param patterns tells whether a call also reads keys by pattern; null if none does
 */
public record Keys(
    int first,
    int last,
    int step,
    @Nullable Finder finder,
    List<KeySpec> specs,
    @Nullable Function<List<byte[]>, KeyUsage> variableUsage,
    @Nullable Predicate<List<byte[]>> patterns) {
  /** Finds the keys of a command with an acceptable number of arguments. */
  @FunctionalInterface
  public interface Finder {
    /** Never throws: malformed arguments give fewer keys or none, and evaluation refuses them. */
    List<byte[]> keysOf(List<byte[]> arguments);

    /** Shows the same keys. A finder of very many should not collect them. */
    default void forEach(List<byte[]> arguments, Consumer<byte[]> visitor) {
      keysOf(arguments).forEach(visitor);
    }
  }

  public static final Keys NO_KEYS = fixed(0, 0, 0);

  /** The first argument. */
  public static Keys key(KeyUsage usage) {
    return keyAt(1, usage);
  }

  public static Keys keyAt(int index, KeyUsage usage) {
    return keyRange(index, index, 1, usage);
  }

  /** The first argument, of which the options decide whether it is read or written. */
  public static Keys variableKey(Function<List<byte[]>, KeyUsage> usage) {
    return new Keys(1, 1, 1, null, key(KeyUsage.VARIABLE).specs, usage, null);
  }

  /** The first two arguments. */
  public static Keys twoKeys(KeyUsage first, KeyUsage second) {
    return first == second ? keyRange(1, 2, 1, first) : keyAndOthers(1, 2, first, second);
  }

  /** Every argument. */
  public static Keys allKeys(KeyUsage usage) {
    return keyRange(1, -1, 1, usage);
  }

  public static Keys keyRange(int first, int last, int step, KeyUsage usage) {
    return fixed(first, last, step, KeySpec.fixed(first, last, step, usage));
  }

  /** A destination at {@code index}. All further arguments are keys that are read. */
  public static Keys destinationAndSources(int index, KeyUsage destination) {
    return keyAndOthers(index, -1, destination, KeyUsage.READ);
  }

  /** As many keys as the argument at {@code countIndex} says, right after it. */
  public static Keys countedKeys(int countIndex, KeyUsage usage) {
    return parsedKeys(
        arguments -> counted(arguments, countIndex), KeySpec.counted(countIndex, 1, usage));
  }

  /** The same if a value follows each key. */
  public static Keys countedPairs(int countIndex, KeyUsage usage) {
    return parsedKeys(
        arguments -> {
          int count = counted(arguments, countIndex).size();
          return countIndex + 2 * count >= arguments.size()
              ? List.of()
              : IntStream.range(0, count)
                  .mapToObj(i -> arguments.get(countIndex + 1 + 2 * i))
                  .toList();
        },
        KeySpec.counted(countIndex, 2, usage));
  }

  /** Keys whose positions only a parser of the command can tell. */
  public static Keys parsedKeys(Finder finder, KeySpec spec) {
    return NO_KEYS.andParsed(finder, spec);
  }

  /** These keys, and {@linkplain #countedKeys counted} ones. */
  public Keys andCounted(int countIndex, KeyUsage usage) {
    return andParsed(
        arguments -> {
          List<byte[]> keys = keysOf(arguments);
          keys.addAll(counted(arguments, countIndex));
          return keys;
        },
        KeySpec.counted(countIndex, 1, usage));
  }

  /**
   * These keys, and {@linkplain #parsedKeys parsed} ones.
   *
   * @param all finds the keys of both sorts
   */
  public Keys andParsed(Finder all, KeySpec... more) {
    return new Keys(first, last, step, all, specsAnd(more), variableUsage, patterns);
  }

  /**
   * These keys, and others that are read by pattern, which nobody can list before evaluation.
   *
   * @param used whether a call has a pattern; may refuse malformed arguments
   */
  public Keys andPatterns(Predicate<List<byte[]>> used) {
    return new Keys(
        first, last, step, finder, specsAnd(KeySpec.unknown(KeyUsage.READ)), variableUsage, used);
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

  /** Whether {@link #first}, {@link #last} and {@link #step} do not cover all keys. */
  public boolean areMovable() {
    return finder != null || patterns != null;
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

  /** Shows the same keys, as far as possible without collecting them. */
  public void forEach(List<byte[]> arguments, Consumer<byte[]> visitor) {
    if (finder == null) {
      viewOf(arguments).forEach(visitor);
    } else {
      finder.forEach(arguments, visitor);
    }
  }

  /** The same without collecting keys at fixed positions, of which there may be millions. */
  public List<byte[]> viewOf(List<byte[]> arguments) {
    if (finder != null || isEmpty()) {
      return keysOf(arguments);
    }
    int count = Math.floorDiv(lastIndex(arguments.size()) - first, step) + 1;
    return new AbstractList<>() {
      @Override
      public byte[] get(int index) {
        return arguments.get(first + Objects.checkIndex(index, count) * step);
      }

      @Override
      public int size() {
        return count;
      }
    };
  }

  /**
   * What a call does with one of its keys.
   *
   * @param index in {@link #keysOf}
   */
  public KeyUsage usageOf(List<byte[]> arguments, int index) {
    if (variableUsage != null) {
      return variableUsage.apply(arguments);
    }
    return (index == 0 ? specs.getFirst() : specs.getLast()).usage();
  }

  private static Keys keyAndOthers(int first, int last, KeyUsage usage, KeyUsage others) {
    return fixed(
        first,
        last,
        1,
        KeySpec.fixed(first, first, 1, usage),
        KeySpec.fixed(first + 1, last, 1, others));
  }

  private static Keys fixed(int first, int last, int step, KeySpec... specs) {
    return new Keys(first, last, step, null, List.of(specs), null, null);
  }

  private List<KeySpec> specsAnd(KeySpec... more) {
    return Stream.concat(specs.stream(), Stream.of(more)).toList();
  }

  private static List<byte[]> counted(List<byte[]> arguments, int countIndex) {
    int first = countIndex + 1;
    byte[] text = arguments.get(countIndex);
    if (text.length == 1 && text[0] == '1' && first < arguments.size()) {
      // Most scripts have one key, and a request asks for its keys several times.
      return List.of(arguments.get(first));
    }
    try {
      long count = Integers.parseCount(text);
      if (count > arguments.size() - first) {
        return List.of();
      }
      return List.copyOf(arguments.subList(first, first + (int) count));
    } catch (RefusedException malformed) {
      return List.of();
    }
  }
}
