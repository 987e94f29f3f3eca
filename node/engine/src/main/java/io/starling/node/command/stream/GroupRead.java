package io.starling.node.command.stream;

import io.starling.node.command.ReplyList;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Ascii;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.stream.value.ConsumerGroup;
import io.starling.node.command.stream.value.EntryLog;
import io.starling.node.command.stream.value.GroupConsumer;
import io.starling.node.command.stream.value.GroupPosition;
import io.starling.node.command.stream.value.IdRange;
import io.starling.node.command.stream.value.PendingEntries;
import io.starling.node.command.stream.value.PendingEntry;
import io.starling.node.command.stream.value.StreamEntry;
import io.starling.node.command.stream.value.StreamId;
import io.starling.node.command.stream.value.StreamValue;
import io.starling.storage.entry.Key;
import java.util.ArrayList;
import java.util.List;

/** One XREADGROUP. A poll that finds no new entry writes nothing. */
final class GroupRead {
  /** Stands for {@code >}: no pending entry can be above it. */
  private static final StreamId UNDELIVERED = StreamId.MAX;

  private final SegmentView view;
  private final ReadOptions options;
  private final StreamReplies replies;
  private final List<Reply> found = new ArrayList<>();

  private GroupRead(SegmentView view, ReadOptions options) {
    this.view = view;
    this.replies = new StreamReplies(view);
    this.options = options;
  }

  static Reply xreadgroup(SegmentView view, List<byte[]> arguments) {
    ReadOptions options = new ReadOptions(arguments, true, view.nowMillis());
    GroupRead read = new GroupRead(view, options);
    for (int i = 0; i < options.keys().size(); i++) {
      read.serve(options.keys().get(i), options.ids().get(i));
    }
    return options.replyOrBlock(view, read.found, options.ids());
  }

  /** Saves each stream before the next is opened, because a key may be named twice. */
  private void serve(byte[] key, byte[] id) {
    ReadOptions.Member member = options.member();
    ConsumerGroup group =
        StreamLookups.group(
            StreamValue.read(view, Key.of(key)),
            key,
            member.group(),
            " in XREADGROUP with GROUP option");
    StreamId after = parse(id);
    boolean history = !after.equals(UNDELIVERED);
    if (history || group.stream().entries().lastId().isAfter(group.position().lastDelivered())) {
      GroupConsumer consumer =
          group.touchConsumer(member.consumer(), view.nowMillis(), /* active= */ !history);
      found.add(replies.bulk(key));
      found.add(history ? redeliver(group, consumer, after) : deliver(group, consumer));
      group.stream().save();
    }
  }

  private Reply deliver(ConsumerGroup group, GroupConsumer consumer) {
    EntryLog log = group.stream().entries();
    ReplyList entries = new ReplyList(view);
    GroupPosition position = group.position();
    List<PendingEntry> step = new ArrayList<>();
    do {
      step.clear();
      log.forEach(
          IdRange.after(position.lastDelivered()),
          false,
          Math.min(PendingEntries.STEP, options.limit() - entries.size()),
          entry -> {
            step.add(new PendingEntry(entry.id(), consumer.number(), view.nowMillis(), 1));
            entries.addChecked(replies.entry(entry));
          });
      for (PendingEntry delivered : step) {
        position = position.after(delivered.id(), group.stream());
      }
      if (!options.noAck()) {
        group.pending().putAll(consumer, step);
      }
    } while (step.size() == PendingEntries.STEP && !position.lastDelivered().equals(StreamId.MAX));
    group.moveTo(position);
    return entries.toArray();
  }

  private Reply redeliver(ConsumerGroup group, GroupConsumer consumer, StreamId after) {
    ReplyList entries = new ReplyList(view);
    PendingEntries pending = group.pending();
    for (PendingEntry old : pending.scan(consumer, IdRange.after(after), options.limit())) {
      StreamEntry entry = group.stream().entries().get(old.id());
      if (entry == null) {
        entries.addChecked(Reply.array(replies.id(old.id()), Reply.NIL_ARRAY));
      } else {
        entries.addChecked(replies.entry(entry));
        pending.put(
            new PendingEntry(old.id(), old.consumer(), view.nowMillis(), old.deliveries() + 1));
      }
    }
    return entries.toArray();
  }

  private static StreamId parse(byte[] id) {
    if (Ascii.spells(id, "$")) {
      throw new RefusedException(
          "The $ ID is meaningless in the context of XREADGROUP: you want to read the history of"
              + " this consumer by specifying a proper ID, or use the > ID to get new messages."
              + " The $ ID would just return an empty result set.");
    }
    if (Ascii.spells(id, "+")) {
      throw new RefusedException("XREADGROUP takes an ID or >, but not +");
    }
    return Ascii.spells(id, ">") ? UNDELIVERED : IdArguments.exact(id);
  }
}
