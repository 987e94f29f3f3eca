package io.starling.node.command.stream;

import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.ArgumentReader;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.stream.value.ConsumerGroup;
import io.starling.node.command.stream.value.GroupConsumer;
import io.starling.node.command.stream.value.IdRange;
import io.starling.node.command.stream.value.PendingEntries;
import io.starling.node.command.stream.value.StreamValue;
import io.starling.storage.entry.Key;
import java.util.ArrayList;
import java.util.List;

/** XACK and XPENDING. */
final class PendingCommands {
  /** Start, end and count. */
  private static final int RANGE_ARGUMENTS = 3;

  private static final int ARGUMENTS_MAX = 9;

  private PendingCommands() {}

  static Reply xack(SegmentView view, List<byte[]> arguments) {
    StreamValue stream = StreamValue.read(view, Key.of(arguments.get(1)));
    ConsumerGroup group = stream == null ? null : stream.group(arguments.get(2));
    if (group == null) {
      return Reply.number(0);
    }
    PendingEntries pending = group.pending();
    int acknowledged = 0;
    for (byte[] id : arguments.subList(3, arguments.size())) {
      if (pending.remove(IdArguments.exact(id))) {
        acknowledged++;
      }
    }
    if (acknowledged > 0) {
      group.stream().save();
    }
    return Reply.number(acknowledged);
  }

  static Reply xpending(SegmentView view, List<byte[]> arguments) {
    return arguments.size() == 3
        ? summary(view, StreamLookups.group(view, arguments))
        : details(view, arguments);
  }

  private static Reply summary(SegmentView view, ConsumerGroup group) {
    PendingEntries pending = group.pending();
    int size = pending.size();
    if (size == 0) {
      return Reply.array(Reply.number(0), Reply.NIL, Reply.NIL, Reply.NIL_ARRAY);
    }
    StreamReplies replies = new StreamReplies(view);
    List<Reply> owners = new ArrayList<>();
    for (GroupConsumer consumer : group.consumers()) {
      int count = pending.countOf(consumer);
      if (count > 0) {
        owners.add(
            Reply.array(replies.bulk(consumer.name()), replies.bulk(Integers.format(count))));
      }
    }
    return Reply.array(
        Reply.number(size),
        replies.id(pending.idAt(0)),
        replies.id(pending.idAt(size - 1)),
        new Reply.Array(owners));
  }

  private static Reply details(SegmentView view, List<byte[]> arguments) {
    if (arguments.size() > ARGUMENTS_MAX) {
      throw RefusedException.syntaxError();
    }
    ArgumentReader reader = new ArgumentReader(arguments, 3);
    long idleMin =
        reader.remaining() >= RANGE_ARGUMENTS && reader.take("idle")
            ? Integers.parse(reader.next())
            : 0;
    byte[] start = reader.next();
    byte[] end = reader.next();
    long limit = Integers.parse(reader.next());
    IdRange range = IdArguments.range(start, end);
    ConsumerGroup group = StreamLookups.group(view, arguments);
    GroupConsumer owner = null;
    if (reader.hasNext()) {
      owner = group.consumer(reader.next());
      if (owner == null) {
        return Reply.EMPTY_ARRAY;
      }
    }
    long now = view.nowMillis();
    StreamReplies replies = new StreamReplies(view);
    return replies.each(
        group.pending().scan(owner, range, limit, entry -> entry.idleMillis(now) >= idleMin),
        entry ->
            Reply.array(
                replies.id(entry.id()),
                replies.bulk(group.ownerName(entry)),
                Reply.number(entry.idleMillis(now)),
                Reply.number(entry.deliveries())));
  }
}
