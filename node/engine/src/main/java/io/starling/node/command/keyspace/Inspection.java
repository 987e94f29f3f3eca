package io.starling.node.command.keyspace;

import io.starling.node.command.KeyActivity;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The subcommands of OBJECT. They describe Starling's storage, and do not count as a use of the
 * key.
 */
final class Inspection {
  private Inspection() {}

  static Reply encoding(SegmentView view, List<byte[]> arguments) {
    return describe(
        view,
        arguments,
        (header, activity) -> {
          String whole = header.type() == ValueType.STRING ? "raw" : "packed";
          return Reply.Bulk.of(header.isPaged() ? "paged" : whole);
        });
  }

  /** Keys never share a value. */
  static Reply refcount(SegmentView view, List<byte[]> arguments) {
    return describe(view, arguments, (header, activity) -> Reply.number(1));
  }

  static Reply idletime(SegmentView view, List<byte[]> arguments) {
    return describe(
        view,
        arguments,
        (header, activity) -> Reply.number(tracked(activity).idleMillis() / 1_000));
  }

  static Reply freq(SegmentView view, List<byte[]> arguments) {
    return describe(
        view, arguments, (header, activity) -> Reply.number(tracked(activity).frequency()));
  }

  private static KeyActivity tracked(@Nullable KeyActivity activity) {
    if (activity == null) {
      throw new RefusedException(
          "accesses are tracked only by the primary, outside transactions across segments");
    }
    return activity;
  }

  private interface Description {
    Reply of(EntryHeader header, @Nullable KeyActivity activity);
  }

  private static Reply describe(SegmentView view, List<byte[]> arguments, Description description) {
    Key key = Key.of(arguments.get(2));
    EntryHeader header = view.header(key);
    view.countLookup(header != null);
    return header == null ? Reply.NIL : description.of(header, view.inspect(key));
  }
}
