package io.starling.node.command.hash;

import io.starling.node.command.CommandErrors;
import io.starling.node.command.EventClass;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.ExtendedFloat;
import io.starling.node.command.argument.FloatText;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.paged.Dictionary;
import io.starling.node.command.paged.DictionaryBatch;
import io.starling.node.command.paged.PagedValue;
import io.starling.node.command.paged.TreeBatch;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import java.util.List;

/** Commands that change a hash. */
final class HashWrites {
  private HashWrites() {}

  static Reply hset(SegmentView view, List<byte[]> arguments) {
    return Reply.number(setAll(view, arguments, "hset"));
  }

  static Reply hmset(SegmentView view, List<byte[]> arguments) {
    setAll(view, arguments, "hmset");
    return Reply.OK;
  }

  private static int setAll(SegmentView view, List<byte[]> arguments, String command) {
    if (arguments.size() % 2 != 0) {
      throw new RefusedException(CommandErrors.wrongArgumentCountText(command));
    }
    Dictionary hash = open(view, arguments);
    int before = hash.size();
    if (arguments.size() < 2 * TreeBatch.WORTHWHILE) {
      for (int i = 2; i < arguments.size(); i += 2) {
        hash.put(arguments.get(i), arguments.get(i + 1));
      }
    } else {
      view.expectWork(TreeBatch.CHANGE_UNITS * arguments.size() / 2);
      DictionaryBatch batch = new DictionaryBatch(hash);
      for (int i = 2; i < arguments.size(); i += 2) {
        batch.put(arguments.get(i), arguments.get(i + 1));
      }
      batch.finish();
    }
    hash.value().saveOrDelete(EventClass.HASH, "hset");
    return hash.size() - before;
  }

  static Reply hsetnx(SegmentView view, List<byte[]> arguments) {
    Dictionary hash = open(view, arguments);
    boolean absent = !hash.contains(arguments.get(2));
    if (absent) {
      store(hash, arguments.get(2), arguments.get(3), "hset");
    }
    return Reply.flag(absent);
  }

  static Reply hdel(SegmentView view, List<byte[]> arguments) {
    Dictionary hash = open(view, arguments);
    int removed = hash.removeAll(arguments.subList(2, arguments.size()));
    if (removed > 0) {
      hash.value().saveOrDelete(EventClass.HASH, "hdel");
    }
    return Reply.number(removed);
  }

  static Reply hincrby(SegmentView view, List<byte[]> arguments) {
    long sum = Integers.parse(arguments.get(3));
    Dictionary hash = open(view, arguments);
    byte[] old = hash.get(arguments.get(2));
    if (old != null) {
      try {
        sum =
            Math.addExact(
                sum,
                Integers.parse(
                    old, Long.MIN_VALUE, Long.MAX_VALUE, "hash value is not an integer"));
      } catch (ArithmeticException overflow) {
        throw new RefusedException("increment or decrement would overflow");
      }
    }
    store(hash, arguments.get(2), Integers.format(sum), "hincrby");
    return Reply.number(sum);
  }

  static Reply hincrbyfloat(SegmentView view, List<byte[]> arguments) {
    ExtendedFloat sum = FloatText.parse(arguments.get(3), view::charge);
    if (sum.isInfinite()) {
      throw new RefusedException("value is NaN or Infinity");
    }
    Dictionary hash = open(view, arguments);
    byte[] old = hash.get(arguments.get(2));
    if (old != null) {
      try {
        sum = sum.plus(FloatText.parse(old, view::charge));
      } catch (RefusedException malformed) {
        throw new RefusedException("hash value is not a float");
      }
    }
    if (sum.isInfinite()) {
      throw new RefusedException("increment would produce NaN or Infinity");
    }
    byte[] text = sum.format();
    store(hash, arguments.get(2), text, "hincrbyfloat");
    return new Reply.Bulk(text);
  }

  private static void store(Dictionary hash, byte[] field, byte[] value, String event) {
    hash.put(field, value);
    hash.value().saveOrDelete(EventClass.HASH, event);
  }

  private static Dictionary open(SegmentView view, List<byte[]> arguments) {
    return new Dictionary(PagedValue.openOrEmpty(view, Key.of(arguments.get(1)), ValueType.HASH));
  }
}
