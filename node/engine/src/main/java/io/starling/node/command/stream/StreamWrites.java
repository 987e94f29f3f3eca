package io.starling.node.command.stream;

import io.starling.node.command.CommandErrors;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.ArgumentReader;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.stream.value.StreamEntry;
import io.starling.node.command.stream.value.StreamId;
import io.starling.node.command.stream.value.StreamValue;
import io.starling.storage.entry.Key;
import java.util.List;

/** XADD, XTRIM, XDEL and XSETID. */
final class StreamWrites {
  private StreamWrites() {}

  static Reply xadd(SegmentView view, List<byte[]> arguments) {
    ArgumentReader reader = new ArgumentReader(arguments, 2);
    Trimming trimming = new Trimming();
    boolean creates = true;
    do {
      while (reader.take("nomkstream")) {
        creates = false;
      }
    } while (trimming.readOption(reader));
    RequestedId requested =
        reader.hasNext() ? RequestedId.parse(reader.next()) : RequestedId.GENERATED;
    trimming.check(false);
    if (!reader.hasNext() || reader.remaining() % 2 != 0) {
      throw new RefusedException(CommandErrors.wrongArgumentCountText("xadd"));
    }
    if (requested.isZero()) {
      throw new RefusedException("The ID specified in XADD must be greater than 0-0");
    }
    Key key = Key.of(arguments.get(1));
    StreamValue stream = creates ? StreamValue.openOrEmpty(view, key) : StreamValue.open(view, key);
    if (stream == null) {
      return Reply.NIL;
    }
    StreamId id = requested.resolve(stream.lastGeneratedId(), view.nowMillis());
    stream.append(new StreamEntry(id, reader.rest()));
    int trimmed = trimming.apply(stream, view.services());
    stream.save("xadd");
    if (trimmed > 0) {
      stream.emit("xtrim");
    }
    return id.toReply();
  }

  static Reply xtrim(SegmentView view, List<byte[]> arguments) {
    ArgumentReader reader = new ArgumentReader(arguments, 2);
    Trimming trimming = new Trimming();
    while (reader.hasNext()) {
      if (!trimming.readOption(reader)) {
        throw RefusedException.syntaxError();
      }
    }
    trimming.check(true);
    StreamValue stream = StreamValue.open(view, Key.of(arguments.get(1)));
    if (stream == null) {
      return Reply.number(0);
    }
    int trimmed = trimming.apply(stream, view.services());
    if (trimmed > 0) {
      stream.save("xtrim");
    }
    return Reply.number(trimmed);
  }

  static Reply xdel(SegmentView view, List<byte[]> arguments) {
    StreamValue stream = StreamValue.open(view, Key.of(arguments.get(1)));
    if (stream == null) {
      return Reply.number(0);
    }
    int before = stream.entries().size();
    arguments.subList(2, arguments.size()).forEach(id -> stream.delete(IdArguments.exact(id)));
    int deleted = before - stream.entries().size();
    if (deleted > 0) {
      stream.save("xdel");
    }
    return Reply.number(deleted);
  }

  static Reply xsetid(SegmentView view, List<byte[]> arguments) {
    StreamId id = IdArguments.exact(arguments.get(2));
    long added = -1;
    StreamId maxDeleted = StreamId.MIN;
    for (ArgumentReader reader = new ArgumentReader(arguments, 3); reader.hasNext(); ) {
      if (reader.take("entriesadded")) {
        added = Integers.parse(reader.next());
        refuseIf(added < 0, "entries_added must be positive");
      } else if (reader.take("maxdeletedid")) {
        maxDeleted = IdArguments.exact(reader.next());
        refuseIf(
            maxDeleted.isAfter(id),
            "The ID specified in XSETID is smaller than the provided max_deleted_entry_id");
      } else {
        throw RefusedException.syntaxError();
      }
    }
    StreamValue stream = StreamLookups.existing(StreamValue.open(view, Key.of(arguments.get(1))));
    refuseIf(
        stream.entries().lastId().isAfter(id),
        "The ID specified in XSETID is smaller than the target stream top item");
    stream.setLastGeneratedId(id);
    if (added >= 0) {
      refuseIf(
          added < stream.entries().size(),
          "The entries_added specified in XSETID is smaller than the target stream length");
      stream.setEntriesAdded(added);
    }
    if (!maxDeleted.equals(StreamId.MIN)) {
      stream.setMaxDeletedId(maxDeleted);
    }
    stream.save("xsetid");
    return Reply.OK;
  }

  private static void refuseIf(boolean wrong, String refusal) {
    if (wrong) {
      throw new RefusedException(refusal);
    }
  }
}
