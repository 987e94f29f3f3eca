package io.starling.node.pubsub;

import io.starling.node.command.Effect.Publication;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** This node's recent publications, by number. Their publishers are answered in order. */
final class PublicationLog {
  private static final int OVERHEAD_BYTES = 192;

  private static final class Item {
    private final Publication publication;
    private final long atNanos;
    private final long bytesBefore;
    private @Nullable LongConsumer publisher;
    private long receivers;

    Item(Publication publication, long atNanos, long bytesBefore, LongConsumer publisher) {
      this.publication = publication;
      this.atNanos = atNanos;
      this.bytesBefore = bytesBefore;
      this.publisher = publisher;
    }
  }

  private final Map<Long, Item> items = new LinkedHashMap<>();
  private long oldest;
  private long answered;
  private long end;
  private long bytes;

  long oldest() {
    return oldest;
  }

  /** The first publication whose publisher still waits. */
  long answered() {
    return answered;
  }

  long end() {
    return end;
  }

  void append(Publication publication, LongConsumer publisher, long nowNanos) {
    items.put(end++, new Item(publication, nowNanos, bytes, publisher));
    bytes += publication.channel().length + publication.message().length + OVERHEAD_BYTES;
  }

  Publication get(long number) {
    return item(number).publication;
  }

  void addReceivers(long number, int receivers) {
    if (number >= answered) {
      item(number).receivers += receivers;
    }
  }

  /** The memory of the retained publications from this number on. */
  long bytesFrom(long number) {
    long first = Math.max(number, oldest);
    return first == end ? 0 : bytes - item(first).bytesBefore;
  }

  /** The age of the first retained publication from this number on; 0 if there is none. */
  long ageNanos(long number, long nowNanos) {
    long first = Math.max(number, oldest);
    return first == end ? 0 : nowNanos - item(first).atNanos;
  }

  void answerBelow(long number) {
    while (answered < number) {
      Item item = item(answered++);
      Objects.requireNonNull(item.publisher).accept(item.receivers);
      item.publisher = null;
    }
  }

  void dropOldest() {
    answerBelow(oldest + 1);
    items.remove(oldest++);
  }

  private Item item(long number) {
    return Objects.requireNonNull(items.get(number));
  }
}
