package io.starling.node.command.hash;

import io.starling.node.command.ReplyList;
import io.starling.node.command.SegmentView;
import io.starling.node.command.element.ElementScan;
import io.starling.node.command.element.RandomRanks;
import io.starling.node.command.paged.Cursor;
import io.starling.node.command.paged.Dictionary;
import io.starling.node.command.paged.PagedValue;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import java.util.List;
import java.util.function.UnaryOperator;

/** Commands that read a hash. */
final class HashReads {
  private HashReads() {}

  static Reply hget(SegmentView view, List<byte[]> arguments) {
    return Reply.bulkOrNil(read(view, arguments).get(arguments.get(2)));
  }

  static Reply hmget(SegmentView view, List<byte[]> arguments) {
    Dictionary hash = read(view, arguments);
    ReplyList values = new ReplyList(view);
    arguments.subList(2, arguments.size()).forEach(field -> values.add(hash.get(field)));
    return values.toArray();
  }

  static Reply hexists(SegmentView view, List<byte[]> arguments) {
    return Reply.flag(read(view, arguments).contains(arguments.get(2)));
  }

  static Reply hstrlen(SegmentView view, List<byte[]> arguments) {
    Cursor field = read(view, arguments).find(arguments.get(2));
    return Reply.number(field == null ? 0 : field.valueLength());
  }

  static Reply hlen(SegmentView view, List<byte[]> arguments) {
    return Reply.number(read(view, arguments).size());
  }

  static Reply hkeys(SegmentView view, List<byte[]> arguments) {
    Dictionary hash = read(view, arguments);
    ReplyList fields = new ReplyList(view, hash.size());
    hash.forEachKey(fields::add);
    return fields.toArray();
  }

  static Reply hvals(SegmentView view, List<byte[]> arguments) {
    Dictionary hash = read(view, arguments);
    ReplyList values = new ReplyList(view, hash.size());
    for (Cursor field = hash.at(0); field.isValid(); field.next()) {
      values.add(field.value());
    }
    return values.toArray();
  }

  static Reply hgetall(SegmentView view, List<byte[]> arguments) {
    Dictionary hash = read(view, arguments);
    ReplyList pairs = new ReplyList(view, 2L * hash.size());
    for (Cursor field = hash.at(0); field.isValid(); field.next()) {
      pairs.add(hash.keyAt(field));
      pairs.add(field.value());
    }
    return pairs.toMap();
  }

  static Reply hrandfield(SegmentView view, List<byte[]> arguments) {
    if (arguments.size() == 2) {
      return Reply.bulkOrNil(read(view, arguments).randomKey(view.random()));
    }
    RandomRanks ranks = RandomRanks.parse(arguments, "withvalues");
    Dictionary hash = read(view, arguments);
    ReplyList items = new ReplyList(view);
    ranks.forEach(
        view,
        hash.size(),
        /* mayAscend= */ true,
        rank -> {
          Cursor field = hash.at(rank);
          items.add(hash.keyAt(field));
          if (ranks.withValues()) {
            items.add(field.value());
          }
        });
    return ranks.reply(items);
  }

  static Reply hscan(SegmentView view, List<byte[]> arguments) {
    return ElementScan.scan(view, arguments, ValueType.HASH, UnaryOperator.identity());
  }

  private static Dictionary read(SegmentView view, List<byte[]> arguments) {
    return new Dictionary(PagedValue.read(view, Key.of(arguments.get(1)), ValueType.HASH));
  }
}
