package io.starling.node.command.stream;

import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.ArgumentReader;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.stream.value.ConsumerGroup;
import io.starling.node.command.stream.value.EntryLog;
import io.starling.node.command.stream.value.GroupConsumer;
import io.starling.node.command.stream.value.GroupPosition;
import io.starling.node.command.stream.value.IdRange;
import io.starling.node.command.stream.value.StreamValue;
import io.starling.storage.entry.Key;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** One XINFO. */
final class StreamInfo {
  private static final long FULL_COUNT_DEFAULT = 10;

  private final StreamReplies replies;
  private final StreamValue stream;

  private StreamInfo(SegmentView view, List<byte[]> arguments) {
    replies = new StreamReplies(view);
    stream = StreamLookups.existing(StreamValue.read(view, Key.of(arguments.get(2))));
  }

  static Reply stream(SegmentView view, List<byte[]> arguments) {
    StreamInfo info = new StreamInfo(view, arguments);
    return arguments.size() == 3 ? info.summary() : info.full(fullLimit(arguments));
  }

  static Reply groups(SegmentView view, List<byte[]> arguments) {
    StreamInfo info = new StreamInfo(view, arguments);
    return info.replies.each(info.stream.groups(), info::groupSummary);
  }

  static Reply consumers(SegmentView view, List<byte[]> arguments) {
    StreamInfo info = new StreamInfo(view, arguments);
    ConsumerGroup group = StreamLookups.groupOfSubcommand(info.stream, arguments);
    return info.replies.each(
        group.consumers(),
        consumer ->
            info.named(consumer.name())
                .add("pending", group.pending().countOf(consumer))
                .add("idle", Math.max(0, view.nowMillis() - consumer.seenAtMillis()))
                .add(
                    "inactive",
                    consumer.activeAtMillis() == GroupConsumer.NEVER_ACTIVE
                        ? -1
                        : Math.max(0, view.nowMillis() - consumer.activeAtMillis()))
                .toReply());
  }

  private static long fullLimit(List<byte[]> arguments) {
    ArgumentReader reader = new ArgumentReader(arguments, 3);
    if (!reader.take("full")
        || (reader.hasNext() && !(reader.remaining() == 2 && reader.take("count")))) {
      throw StreamLookups.badSubcommand("XINFO", arguments);
    }
    long count = reader.hasNext() ? Integers.parse(reader.next()) : FULL_COUNT_DEFAULT;
    if (count == 0) {
      return Long.MAX_VALUE;
    }
    return count < 0 ? FULL_COUNT_DEFAULT : count;
  }

  private Facts counters() {
    return new Facts()
        .add("length", stream.entries().size())
        .add("radix-tree-keys", stream.entries().runCount())
        .add("radix-tree-nodes", stream.pageCount())
        .add("last-generated-id", replies.id(stream.lastGeneratedId()))
        .add("max-deleted-entry-id", replies.id(stream.maxDeletedId()))
        .add("entries-added", stream.entriesAdded())
        .add("recorded-first-entry-id", replies.id(stream.entries().firstId()));
  }

  private Reply summary() {
    EntryLog entries = stream.entries();
    return counters()
        .add("groups", stream.groupCount())
        .add("first-entry", replies.entry(entries.get(entries.firstId())))
        .add("last-entry", replies.entry(entries.get(entries.lastId())))
        .toReply();
  }

  private Reply full(long limit) {
    return counters()
        .add("entries", replies.range(stream, IdRange.ALL, false, limit))
        .add("groups", replies.each(stream.groups(), group -> fullGroup(group, limit)))
        .toReply();
  }

  private Reply groupSummary(ConsumerGroup group) {
    Facts facts =
        named(group.name())
            .add("consumers", group.consumerCount())
            .add("pending", group.pending().size());
    return withPosition(facts, group.position()).toReply();
  }

  private Reply fullGroup(ConsumerGroup group, long limit) {
    Reply pending =
        replies.each(
            group.pending().scan(null, IdRange.ALL, limit),
            entry ->
                Reply.array(
                    replies.id(entry.id()),
                    replies.bulk(group.ownerName(entry)),
                    Reply.number(entry.deliveredAtMillis()),
                    Reply.number(entry.deliveries())));
    return withPosition(named(group.name()), group.position())
        .add("pel-count", group.pending().size())
        .add("pending", pending)
        .add(
            "consumers",
            replies.each(group.consumers(), consumer -> fullConsumer(group, consumer, limit)))
        .toReply();
  }

  private Reply fullConsumer(ConsumerGroup group, GroupConsumer consumer, long limit) {
    Reply pending =
        replies.each(
            group.pending().scan(consumer, IdRange.ALL, limit),
            entry ->
                Reply.array(
                    replies.id(entry.id()),
                    Reply.number(entry.deliveredAtMillis()),
                    Reply.number(entry.deliveries())));
    return named(consumer.name())
        .add("seen-time", consumer.seenAtMillis())
        .add("active-time", consumer.activeAtMillis())
        .add("pel-count", group.pending().countOf(consumer))
        .add("pending", pending)
        .toReply();
  }

  private Facts withPosition(Facts facts, GroupPosition position) {
    long read = position.entriesRead();
    OptionalLong lag = position.lag(stream);
    return facts
        .add("last-delivered-id", replies.id(position.lastDelivered()))
        .add("entries-read", read == GroupPosition.UNKNOWN ? Reply.NIL : Reply.number(read))
        .add("lag", lag.isPresent() ? Reply.number(lag.getAsLong()) : Reply.NIL);
  }

  private Facts named(byte[] name) {
    return new Facts().add("name", replies.bulk(name));
  }

  /** A map reply. */
  private final class Facts {
    private final List<Reply> items = new ArrayList<>();

    Facts add(String name, long number) {
      return add(name, Reply.number(number));
    }

    Facts add(String name, Reply fact) {
      items.add(replies.bulk(name.getBytes(StandardCharsets.US_ASCII)));
      items.add(fact);
      return this;
    }

    Reply toReply() {
      return new Reply.Pairs(items);
    }
  }
}
