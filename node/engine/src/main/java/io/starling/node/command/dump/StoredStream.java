package io.starling.node.command.dump;

import io.starling.node.command.stream.value.ConsumerGroup;
import io.starling.node.command.stream.value.EntryLog;
import io.starling.node.command.stream.value.GroupConsumer;
import io.starling.node.command.stream.value.IdRange;
import io.starling.node.command.stream.value.PendingEntry;
import io.starling.node.command.stream.value.StreamId;
import io.starling.node.command.stream.value.StreamValue;
import io.starling.node.rdb.ValuePart;
import io.starling.node.rdb.ValuePart.Delivery;
import io.starling.node.rdb.ValuePart.Group;
import io.starling.node.rdb.ValuePart.GroupMember;
import io.starling.node.rdb.ValuePart.ItemId;
import io.starling.node.rdb.ValuePart.Ownership;
import io.starling.node.rdb.ValuePart.Start;
import io.starling.node.rdb.ValuePart.StreamItem;
import io.starling.node.rdb.ValuePart.StreamNode;
import io.starling.node.rdb.ValuePart.StreamState;
import io.starling.storage.entry.ValueType;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Visits a stored stream. Each of its runs becomes a node. */
final class StoredStream {

  private final StreamValue stream;
  private final Consumer<ValuePart> visitor;

  StoredStream(StreamValue stream, Consumer<ValuePart> visitor) {
    this.stream = stream;
    this.visitor = visitor;
  }

  void visit() {
    int runs = stream.entries().runCount();
    visitor.accept(new Start(ValueType.STREAM, runs));
    for (int run = 0; run < runs; run++) {
      visitor.accept(new StreamNode());
      EntryLog entries = stream.entries();
      entries.forEach(
          entries.idsOfRun(run),
          false,
          Long.MAX_VALUE,
          entry -> visitor.accept(new StreamItem(id(entry.id()), entry.fields())));
    }

    int groups = stream.groupCount();
    visitor.accept(
        new StreamState(
            id(stream.lastGeneratedId()),
            id(stream.maxDeletedId()),
            stream.entriesAdded(),
            groups));
    for (int rank = 0; rank < groups; rank++) {
      group(rank);
    }
  }

  private void group(int rank) {
    ConsumerGroup group = stream.groupAt(rank);
    byte[] name = group.name();
    int consumers = group.consumerCount();
    visitor.accept(
        new Group(
            name,
            id(group.position().lastDelivered()),
            group.position().entriesRead(),
            group.pending().size(),
            consumers));
    pending(
        group,
        null,
        entry -> new Delivery(name, id(entry.id()), entry.deliveredAtMillis(), entry.deliveries()));
    for (int i = 0; i < consumers; i++) {
      GroupConsumer consumer = group.consumerAt(i);
      visitor.accept(
          new GroupMember(
              name, consumer.name(), consumer.seenAtMillis(), group.pending().countOf(consumer)));
      pending(group, consumer, entry -> new Ownership(name, consumer.name(), id(entry.id())));
    }
  }

  private void pending(
      ConsumerGroup group,
      @Nullable GroupConsumer owner,
      Function<PendingEntry, ValuePart> toPart) {
    group
        .pending()
        .scan(owner, IdRange.ALL, Long.MAX_VALUE)
        .forEach(entry -> visitor.accept(toPart.apply(entry)));
  }

  private static ItemId id(StreamId id) {
    return new ItemId(id.millis(), id.sequence());
  }
}
