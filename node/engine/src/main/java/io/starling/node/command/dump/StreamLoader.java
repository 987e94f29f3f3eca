package io.starling.node.command.dump;

import io.starling.node.command.stream.value.ConsumerGroup;
import io.starling.node.command.stream.value.GroupConsumer;
import io.starling.node.command.stream.value.GroupPosition;
import io.starling.node.command.stream.value.PendingEntries;
import io.starling.node.command.stream.value.PendingEntry;
import io.starling.node.command.stream.value.StreamEntry;
import io.starling.node.command.stream.value.StreamId;
import io.starling.node.command.stream.value.StreamValue;
import io.starling.node.rdb.RdbException;
import io.starling.node.rdb.ValuePart.Delivery;
import io.starling.node.rdb.ValuePart.Group;
import io.starling.node.rdb.ValuePart.GroupMember;
import io.starling.node.rdb.ValuePart.ItemId;
import io.starling.node.rdb.ValuePart.Ownership;
import io.starling.node.rdb.ValuePart.StreamItem;
import io.starling.node.rdb.ValuePart.StreamState;

/** Adds parts to a stream. */
final class StreamLoader {
  /** Owns a pending entry until its consumer is known. Real consumers have positive numbers. */
  private static final long NOBODY = 0;

  private final StreamValue stream;

  StreamLoader(StreamValue stream) {
    this.stream = stream;
  }

  void append(StreamItem item) {
    StreamId id = id(item.id());
    RdbException.require(id.isAfter(stream.lastGeneratedId()), "stream IDs are out of order");
    stream.append(new StreamEntry(id, item.fields()));
  }

  void setState(StreamState state) {
    RdbException.require(
        !stream.lastGeneratedId().isAfter(id(state.lastGenerated())),
        "a stream has entries above its last ID");
    stream.setLastGeneratedId(id(state.lastGenerated()));
    stream.setMaxDeletedId(id(state.maxDeleted()));
    stream.setEntriesAdded(state.entriesAdded());
  }

  void addGroup(Group group) {
    RdbException.require(stream.group(group.name()) == null, "a stream has a group twice");
    stream.createGroup(
        group.name(), new GroupPosition(id(group.lastDelivered()), group.entriesRead()));
  }

  void addPending(Delivery delivery) {
    PendingEntries pending = group(delivery.group()).pending();
    RdbException.require(pending.get(id(delivery.id())) == null, "an entry is pending twice");
    pending.put(new PendingEntry(id(delivery.id()), NOBODY, delivery.atMillis(), delivery.count()));
  }

  void addConsumer(GroupMember member) {
    ConsumerGroup group = group(member.group());
    RdbException.require(group.consumer(member.name()) == null, "a group has a consumer twice");
    group.addConsumer(member.name(), member.seenAtMillis(), member.seenAtMillis());
  }

  void assign(Ownership owned) {
    ConsumerGroup group = group(owned.group());
    GroupConsumer owner = group.consumer(owned.consumer());
    PendingEntry entry = group.pending().get(id(owned.id()));
    if (owner == null || entry == null || entry.consumer() != NOBODY) {
      throw RdbException.damaged("pending entries do not match their consumers");
    }
    group
        .pending()
        .put(
            new PendingEntry(
                entry.id(), owner.number(), entry.deliveredAtMillis(), entry.deliveries()));
  }

  void save() {
    stream.save();
  }

  private ConsumerGroup group(byte[] name) {
    ConsumerGroup group = stream.group(name);
    if (group == null) {
      throw RdbException.damaged("a consumer group is missing");
    }
    return group;
  }

  private static StreamId id(ItemId id) {
    return new StreamId(id.millis(), id.sequence());
  }
}
