package io.starling.node.command.string;

import io.starling.node.command.CommandErrors;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.argument.ValueOptions;
import io.starling.node.command.argument.ValueOptions.Option;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import java.util.List;

/** Commands that set several keys as one write: all of them or none. */
final class Batches {
  private Batches() {}

  static Reply mset(SegmentView view, List<byte[]> arguments) {
    check(view, "mset", arguments);
    setAll(view, arguments);
    return Reply.OK;
  }

  static Reply msetnx(SegmentView view, List<byte[]> arguments) {
    check(view, "msetnx", arguments);
    for (int i = 1; i < arguments.size(); i += 2) {
      if (view.header(Key.of(arguments.get(i))) != null) {
        return Reply.number(0);
      }
    }
    setAll(view, arguments);
    return Reply.number(1);
  }

  static Reply msetex(SegmentView view, List<byte[]> arguments) {
    long count =
        Integers.parse(
            arguments.get(1), 1, Integer.MAX_VALUE, "invalid numkeys value or out of range");
    if (2 + 2 * count > arguments.size()) {
      throw RefusedException.syntaxError();
    }
    int end = 2 + 2 * (int) count;
    ValueOptions options = ValueOptions.parse(arguments, end, ValueOptions.OF_MSETEX);
    long deadline = options.deadline(view.nowMillis(), "msetex");
    check(view, "msetex", arguments.subList(1, end));
    for (int i = 2; i < end; i += 2) {
      if (options.has(view.header(Key.of(arguments.get(i))) == null ? Option.XX : Option.NX)) {
        return Reply.number(0);
      }
    }
    for (int i = 2; i < end; i += 2) {
      Key key = Key.of(arguments.get(i));
      StringWrites.store(
          view,
          key,
          arguments.get(i + 1),
          deadline,
          options.has(Option.KEEPTTL) ? view.header(key) : null);
    }
    return Reply.number(1);
  }

  private static void check(SegmentView view, String command, List<byte[]> arguments) {
    if (arguments.size() % 2 == 0) {
      throw new RefusedException(CommandErrors.wrongArgumentCountText(command));
    }
    for (int i = 1; i < arguments.size(); i += 2) {
      StringValue.check(view, Key.of(arguments.get(i)), arguments.get(i + 1));
    }
  }

  /** Of a key that is given twice the last value stays. */
  private static void setAll(SegmentView view, List<byte[]> arguments) {
    for (int i = 1; i < arguments.size(); i += 2) {
      StringWrites.store(view, Key.of(arguments.get(i)), arguments.get(i + 1), EntryHeader.NEVER);
    }
  }
}
