package io.starling.node.command.stream.value;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A consumer group. Its consumers and pending entries are sections under its number. */
public final class ConsumerGroup {
  private static final int CONSUMERS = 0;
  private static final int CONSUMER_NAMES = 1;
  private static final int PENDING = 2;
  private static final int PENDING_BY_CONSUMER = 3;

  private final StreamValue stream;
  private final byte[] name;
  private final long number;
  private GroupPosition position;

  ConsumerGroup(StreamValue stream, byte[] name, long number, GroupPosition position) {
    this.stream = stream;
    this.name = name;
    this.number = number;
    this.position = position;
  }

  static ConsumerGroup decode(StreamValue stream, byte[] name, byte[] stored) {
    ByteBuffer in = ByteBuffer.wrap(stored);
    return new ConsumerGroup(
        stream,
        name,
        SortableNumbers.read(in),
        new GroupPosition(StreamId.read(in), SortableNumbers.read(in)));
  }

  public StreamValue stream() {
    return stream;
  }

  public byte[] name() {
    return name;
  }

  public GroupPosition position() {
    return position;
  }

  public void moveTo(GroupPosition next) {
    position = next;
    StreamId id = next.lastDelivered();
    stream
        .groupDirectory()
        .put(name, SortableNumbers.encode(number, id.millis(), id.sequence(), next.entriesRead()));
  }

  public void destroy() {
    stream.discardGroup(number);
    stream.groupDirectory().remove(name);
  }

  public PendingEntries pending() {
    return new PendingEntries(
        stream.section(number, PENDING),
        consumer -> stream.section(number, PENDING_BY_CONSUMER, consumer));
  }

  public int consumerCount() {
    return stream.section(number, CONSUMERS).size();
  }

  /** In the order of their names. */
  public List<GroupConsumer> consumers() {
    return stream.section(number, CONSUMERS).toList(GroupConsumer::decode);
  }

  public @Nullable GroupConsumer consumer(byte[] consumerName) {
    byte[] stored = stream.section(number, CONSUMERS).get(consumerName);
    return stored == null ? null : GroupConsumer.decode(consumerName, stored);
  }

  /** The consumer with an existing rank. */
  public GroupConsumer consumerAt(int rank) {
    return Objects.requireNonNull(consumer(stream.section(number, CONSUMERS).keyAt(rank)));
  }

  public byte[] ownerName(PendingEntry entry) {
    return Objects.requireNonNull(
        stream.section(number, CONSUMER_NAMES).get(SortableNumbers.encode(entry.consumer())));
  }

  /** Records that a consumer was seen, and creates it if it is new. */
  public GroupConsumer touchConsumer(byte[] consumerName, long nowMillis, boolean active) {
    GroupConsumer old = consumer(consumerName);
    if (old == null) {
      stream.emit("xgroup-createconsumer");
      return addConsumer(consumerName, nowMillis, active ? nowMillis : GroupConsumer.NEVER_ACTIVE);
    }
    return store(
        new GroupConsumer(
            consumerName, old.number(), nowMillis, active ? nowMillis : old.activeAtMillis()));
  }

  /** Adds a consumer with an unused name. Emits no event. */
  public GroupConsumer addConsumer(byte[] consumerName, long seenAtMillis, long activeAtMillis) {
    GroupConsumer added =
        store(new GroupConsumer(consumerName, stream.newNumber(), seenAtMillis, activeAtMillis));
    stream
        .section(number, CONSUMER_NAMES)
        .put(SortableNumbers.encode(added.number()), consumerName);
    return added;
  }

  private GroupConsumer store(GroupConsumer consumer) {
    stream.section(number, CONSUMERS).put(consumer.name(), consumer.encode());
    return consumer;
  }

  /** Returns how many pending entries were removed with it. */
  public int deleteConsumer(GroupConsumer consumer) {
    stream.section(number, CONSUMERS).remove(consumer.name());
    stream.section(number, CONSUMER_NAMES).remove(SortableNumbers.encode(consumer.number()));
    return pending().removeAllOf(consumer);
  }
}
