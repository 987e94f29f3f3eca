package io.starling.node.command.keyspace;

import io.starling.node.command.ClientContext;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Ascii;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.Reply;
import java.util.List;
import java.util.function.Supplier;

/** Commands on whole databases within one segment, and their arguments. */
public final class Databases {
  private Databases() {}

  /** Reads the number of a database, as SELECT does. */
  public static int parseIndex(byte[] text) {
    long index = Integers.parse(text);
    if (index != (int) index) {
      throw new RefusedException(
          "value is out of range, value must between %d and %d"
              .formatted(Integer.MIN_VALUE, Integer.MAX_VALUE));
    }
    return checkRange((int) index);
  }

  /** Reads the two databases of SWAPDB. */
  public static List<Integer> parseSwap(List<byte[]> arguments) {
    int first = parseSwapped(arguments.get(1), "first");
    int second = parseSwapped(arguments.get(2), "second");
    return List.of(checkRange(first), checkRange(second));
  }

  /** A flush is one small write for each segment, so ASYNC and SYNC are the same. */
  public static void checkFlushMode(List<byte[]> arguments) {
    byte[] mode = arguments.getLast();
    if (arguments.size() > 2
        || (arguments.size() == 2 && !Ascii.spells(mode, "async") && !Ascii.spells(mode, "sync"))) {
      throw RefusedException.syntaxError();
    }
  }

  static Reply flushDatabase(SegmentView view, List<byte[]> arguments) {
    checkFlushMode(arguments);
    view.flushDatabase();
    return Reply.OK;
  }

  static Reply flushAll(SegmentView view, List<byte[]> arguments) {
    checkFlushMode(arguments);
    view.flushAll();
    return Reply.OK;
  }

  static Reply swap(SegmentView view, List<byte[]> arguments) {
    List<Integer> pair = parseSwap(arguments);
    view.swapDatabases(pair.getFirst(), pair.getLast());
    return Reply.OK;
  }

  /** Does something with another database selected. */
  static <T> T within(SegmentView view, int database, Supplier<T> action) {
    ClientContext selected = view.context();
    view.setContext(selected.withDatabase(database));
    try {
      return action.get();
    } finally {
      view.setContext(selected);
    }
  }

  private static int parseSwapped(byte[] text, String which) {
    try {
      return Math.toIntExact(Integers.parse(text));
    } catch (RefusedException | ArithmeticException invalid) {
      throw new RefusedException("invalid " + which + " DB index");
    }
  }

  private static int checkRange(int index) {
    if (index < 0 || index >= ClientContext.DATABASES) {
      throw new RefusedException("DB index is out of range");
    }
    return index;
  }
}
