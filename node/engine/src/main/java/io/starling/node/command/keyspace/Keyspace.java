package io.starling.node.command.keyspace;

import io.starling.node.command.EventClass;
import io.starling.node.command.PackedArguments;
import io.starling.node.command.SegmentView;
import io.starling.node.command.Shortcut.Found;
import io.starling.node.command.Shortcut.OneKey;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Commands about the presence of keys, whatever their values. */
final class Keyspace {

  private static final Reply NONE = new Reply.Status("none");

  private Keyspace() {}

  static Reply del(SegmentView view, List<byte[]> arguments) {
    long deleted = 0;
    for (byte[] bytes : arguments.subList(1, arguments.size())) {
      Key key = Key.of(bytes);
      if (view.header(key) != null) {
        view.delete(key);
        view.notify(EventClass.GENERIC, "del", key);
        deleted++;
      }
    }
    return Reply.number(deleted);
  }

  /** A key that is named twice counts twice. */
  static Reply exists(SegmentView view, List<byte[]> arguments) {
    long present = 0;
    for (byte[] key : arguments.subList(1, arguments.size())) {
      if (view.header(Key.of(key)) != null) {
        present++;
      }
    }
    return Reply.number(present);
  }

  static @Nullable Reply delOne(PackedArguments arguments, OneKey key) {
    Found found = key.header();
    if (found == Found.STRING) {
      key.delete();
    }
    return count(found);
  }

  static @Nullable Reply existsOne(PackedArguments arguments, OneKey key) {
    return count(key.header());
  }

  private static @Nullable Reply count(Found found) {
    return found == Found.OTHER ? null : Reply.flag(found == Found.STRING);
  }

  static Reply type(SegmentView view, List<byte[]> arguments) {
    EntryHeader header = view.header(Key.of(arguments.get(1)));
    return header == null ? NONE : new Reply.Status(header.type().redisName());
  }

  /** It counts as an access even after CLIENT NO-TOUCH. */
  static Reply touch(SegmentView view, List<byte[]> arguments) {
    view.setContext(view.context().touching(true));
    return exists(view, arguments);
  }
}
