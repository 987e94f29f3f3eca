package io.starling.node.command.string;

import io.starling.node.command.ReplyList;
import io.starling.node.command.SegmentView;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import java.util.List;

/** Commands that read whole values. */
final class StringReads {
  private StringReads() {}

  static Reply get(SegmentView view, List<byte[]> arguments) {
    return bulkOrNil(view, Key.of(arguments.get(1)));
  }

  static Reply mget(SegmentView view, List<byte[]> arguments) {
    ReplyList values = new ReplyList(view);
    long bytes = 0;
    for (byte[] name : arguments.subList(1, arguments.size())) {
      Key key = Key.of(name);
      Entry entry = view.get(key);
      byte[] value =
          entry != null && entry.header().type() == ValueType.STRING
              ? StringValue.bytesOf(view, key, entry)
              : null;
      bytes += value == null ? 0 : value.length;
      view.checkReply(bytes);
      values.addChecked(Reply.bulkOrNil(value));
    }
    return values.toArray();
  }

  static Reply strlen(SegmentView view, List<byte[]> arguments) {
    Key key = Key.of(arguments.get(1));
    EntryHeader header = view.header(key);
    view.countLookup(header != null);
    if (header != null && header.valueFlags() != ValueType.STRING.flags()) {
      return Reply.number(StringValue.open(view, key).length());
    }
    return Reply.number(header == null ? 0 : view.valueLength(key, header));
  }

  /** How a value, or that there is none, is replied. */
  static Reply bulkOrNil(SegmentView view, Key key) {
    Entry entry = view.get(key, ValueType.STRING);
    return entry == null ? Reply.NIL : new Reply.Bulk(StringValue.bytesOf(view, key, entry));
  }
}
