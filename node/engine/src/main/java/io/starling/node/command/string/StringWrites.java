package io.starling.node.command.string;

import io.starling.node.command.EventClass;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Deadlines;
import io.starling.node.command.argument.ValueOptions;
import io.starling.node.command.argument.ValueOptions.Option;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.spec.KeyUsage;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Commands that replace whole values, whatever was there. */
final class StringWrites {
  private StringWrites() {}

  static Reply set(SegmentView view, List<byte[]> arguments) {
    Key key = Key.of(arguments.get(1));
    byte[] value = arguments.get(2);
    StringValue.check(view, key, value);
    if (arguments.size() == 3) {
      store(view, key, value, EntryHeader.NEVER);
      return Reply.OK;
    }
    ValueOptions options = ValueOptions.parse(arguments, 3, ValueOptions.OF_SET);
    return set(view, key, value, options);
  }

  private static Reply set(SegmentView view, Key key, byte[] value, ValueOptions options) {
    long deadline = options.deadline(view.nowMillis(), "set");
    Reply old = options.has(Option.GET) ? StringReads.bulkOrNil(view, key) : Reply.NIL;
    EntryHeader header = view.header(key);
    boolean exists = header != null;
    boolean wanted =
        !(options.has(Option.NX) && exists)
            && !(options.has(Option.XX) && !exists)
            && holds(view, key, options.expected());
    if (wanted) {
      store(view, key, value, deadline, options.has(Option.KEEPTTL) ? header : null);
    }
    return options.has(Option.GET) || !wanted ? old : Reply.OK;
  }

  /** True if nothing is expected. */
  private static boolean holds(SegmentView view, Key key, byte @Nullable [] expected) {
    return expected == null
        || (StringReads.bulkOrNil(view, key) instanceof Reply.Bulk value
            && Arrays.equals(value.bytes(), expected));
  }

  static Reply delifeq(SegmentView view, List<byte[]> arguments) {
    Key key = Key.of(arguments.get(1));
    boolean equal = holds(view, key, arguments.get(2));
    if (equal) {
      view.delete(key);
      view.notify(EventClass.GENERIC, "del", key);
    }
    return Reply.flag(equal);
  }

  static Reply setnx(SegmentView view, List<byte[]> arguments) {
    Key key = Key.of(arguments.get(1));
    byte[] value = arguments.get(2);
    StringValue.check(view, key, value);
    if (view.header(key) != null) {
      return Reply.number(0);
    }
    store(view, key, value, EntryHeader.NEVER);
    return Reply.number(1);
  }

  static Reply setex(SegmentView view, List<byte[]> arguments) {
    return setFor(Deadlines.Form.EX, "setex", view, arguments);
  }

  static Reply psetex(SegmentView view, List<byte[]> arguments) {
    return setFor(Deadlines.Form.PX, "psetex", view, arguments);
  }

  private static Reply setFor(
      Deadlines.Form form, String command, SegmentView view, List<byte[]> arguments) {
    Key key = Key.of(arguments.get(1));
    byte[] value = arguments.get(3);
    StringValue.check(view, key, value);
    store(view, key, value, Deadlines.positive(form, arguments.get(2), view.nowMillis(), command));
    return Reply.OK;
  }

  static Reply getset(SegmentView view, List<byte[]> arguments) {
    Key key = Key.of(arguments.get(1));
    byte[] value = arguments.get(2);
    StringValue.check(view, key, value);
    Reply old = StringReads.bulkOrNil(view, key);
    store(view, key, value, EntryHeader.NEVER);
    return old;
  }

  static Reply getdel(SegmentView view, List<byte[]> arguments) {
    Key key = Key.of(arguments.get(1));
    Reply old = StringReads.bulkOrNil(view, key);
    if (old instanceof Reply.Bulk) {
      view.delete(key);
      view.notify(EventClass.GENERIC, "del", key);
    }
    return old;
  }

  static Reply getex(SegmentView view, List<byte[]> arguments) {
    ValueOptions options = ValueOptions.parse(arguments, 2, ValueOptions.OF_GETEX);
    Key key = Key.of(arguments.get(1));
    Entry entry = view.get(key, ValueType.STRING);
    if (entry == null) {
      return Reply.NIL;
    }
    long deadline = options.deadline(view.nowMillis(), "getex");
    boolean persists = options.has(Option.PERSIST) && entry.header().expires();
    Reply value = new Reply.Bulk(StringValue.bytesOf(view, key, entry));
    if (hasPassed(view, deadline)) {
      view.delete(key);
      view.notify(EventClass.GENERIC, "del", key);
    } else if (deadline != EntryHeader.NEVER || persists) {
      view.update(key, entry.value(), deadline, entry.header().valueFlags());
      view.notify(EventClass.GENERIC, persists ? "persist" : "expire", key);
    }
    return value;
  }

  /** Sets a key with the deadline of {@code kept}, if there is such a header. */
  static void store(
      SegmentView view, Key key, byte[] value, long deadline, @Nullable EntryHeader kept) {
    if (kept == null) {
      store(view, key, value, deadline);
    } else {
      StringValue.set(view, key, value, kept.expireAtMillis());
      view.notify(EventClass.STRING, "set", key);
    }
  }

  /** Sets a key; one whose deadline has passed is gone at once. */
  static void store(SegmentView view, Key key, byte[] value, long deadline) {
    boolean expired = hasPassed(view, deadline);
    if (expired) {
      view.delete(key);
    } else {
      StringValue.set(view, key, value, deadline);
    }
    view.notify(EventClass.STRING, "set", key);
    if (deadline != EntryHeader.NEVER) {
      view.notify(EventClass.GENERIC, "expire", key);
    }
    if (expired) {
      view.notify(EventClass.EXPIRED, "expired", key);
    }
  }

  private static boolean hasPassed(SegmentView view, long deadline) {
    return deadline != EntryHeader.NEVER && deadline <= view.nowMillis();
  }

  static KeyUsage usageOfSet(List<byte[]> arguments) {
    return ValueOptions.setReturnsValue(arguments) ? KeyUsage.READ_AND_UPDATE : KeyUsage.OVERWRITE;
  }
}
