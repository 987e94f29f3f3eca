package io.starling.node.command.hash;

import static io.starling.node.command.hash.HashValue.read;

import io.starling.node.command.ReplyList;
import io.starling.node.command.SegmentView;
import io.starling.node.command.element.ElementScan;
import io.starling.node.command.element.RandomRanks;
import io.starling.node.command.paged.Cursor;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.ValueType;
import java.util.List;
import java.util.function.IntFunction;

/** Commands that read a hash. */
final class HashReads {
  private HashReads() {}

  static Reply hget(SegmentView view, List<byte[]> arguments) {
    return Reply.bulkOrNil(read(view, arguments).get(arguments.get(2)));
  }

  static Reply hmget(SegmentView view, List<byte[]> arguments) {
    HashValue hash = read(view, arguments);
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
    HashValue hash = read(view, arguments);
    ReplyList fields = new ReplyList(view, hash.size());
    hash.forEach(field -> fields.add(hash.fields().keyAt(field)));
    return fields.toArray();
  }

  static Reply hvals(SegmentView view, List<byte[]> arguments) {
    HashValue hash = read(view, arguments);
    ReplyList values = new ReplyList(view, hash.size());
    hash.forEach(field -> values.add(field.value()));
    return values.toArray();
  }

  static Reply hgetall(SegmentView view, List<byte[]> arguments) {
    HashValue hash = read(view, arguments);
    ReplyList pairs = new ReplyList(view, 2L * hash.size());
    hash.forEach(field -> {
      pairs.add(hash.fields().keyAt(field));
      pairs.add(field.value());
    });
    return pairs.toMap();
  }

  static Reply hrandfield(SegmentView view, List<byte[]> arguments) {
    if (arguments.size() == 2) {
      HashValue hash = read(view, arguments);
      return hash.size() == 0
          ? Reply.NIL
          : new Reply.Bulk(
              hash.fields().keyAt(hash.byRank().apply(view.random().nextInt(hash.size()))));
    }
    RandomRanks ranks = RandomRanks.parse(arguments, "withvalues");
    HashValue hash = read(view, arguments);
    ReplyList items = new ReplyList(view);
    IntFunction<Cursor> fields = hash.byRank();
    ranks.forEach(
        view,
        hash.size(),
        /* mayAscend= */ true,
        rank -> {
          Cursor field = fields.apply(rank);
          items.add(hash.fields().keyAt(field));
          if (ranks.withValues()) {
            items.add(field.value());
          }
        });
    return ranks.reply(items);
  }

  static Reply hscan(SegmentView view, List<byte[]> arguments) {
    long from = ElementScan.cursor(arguments);
    HashValue hash = read(view, arguments);
    return hash.size() == 0
        ? ElementScan.empty()
        : new ElementScan(view, arguments, ValueType.HASH).step(hash.fields(), from, hash::isLive);
  }
}
