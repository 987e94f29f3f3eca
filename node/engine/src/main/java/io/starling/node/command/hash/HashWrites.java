package io.starling.node.command.hash;

import io.starling.node.command.CommandErrors;
import io.starling.node.command.ReplyList;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.ExtendedFloat;
import io.starling.node.command.argument.FloatText;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.Reply;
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
    HashValue hash = HashValue.write(view, arguments);
    int before = hash.size();
    hash.putAll(arguments, 2);
    hash.save("hset");
    return hash.size() - before;
  }

  static Reply hsetnx(SegmentView view, List<byte[]> arguments) {
    HashValue hash = HashValue.write(view, arguments);
    boolean absent = !hash.contains(arguments.get(2));
    if (absent) {
      store(hash, arguments.get(2), arguments.get(3), "hset");
    }
    return Reply.flag(absent);
  }

  static Reply hdel(SegmentView view, List<byte[]> arguments) {
    HashValue hash = HashValue.write(view, arguments);
    int removed = hash.removeAll(arguments.subList(2, arguments.size()));
    if (removed > 0) {
      hash.save("hdel");
    }
    return Reply.number(removed);
  }

  static Reply hgetdel(SegmentView view, List<byte[]> arguments) {
    List<byte[]> fields = FieldArguments.fieldsOf(arguments);
    HashValue hash = HashValue.write(view, arguments);
    ReplyList values = new ReplyList(view);
    int removed = 0;
    for (byte[] field : fields) {
      values.add(hash.get(field));
      removed += hash.removeAll(List.of(field));
    }
    if (removed > 0) {
      hash.save("hdel");
    }
    return values.toArray();
  }

  static Reply hincrby(SegmentView view, List<byte[]> arguments) {
    long sum = Integers.parse(arguments.get(3));
    HashValue hash = HashValue.write(view, arguments);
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
    HashValue hash = HashValue.write(view, arguments);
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

  private static void store(HashValue hash, byte[] field, byte[] value, String event) {
    hash.put(field, value);
    hash.save(event);
  }
}
