package io.starling.node.client.pubsub;

import io.netty.util.AttributeKey;
import io.starling.node.client.connection.Connection;
import io.starling.node.command.reply.Reply;
import io.starling.node.pubsub.SubscriptionKind;
import io.starling.node.pubsub.Subscriptions;
import io.starling.node.resp.ReplyWriter;
import io.starling.node.resp.RespVersion;
import io.starling.storage.entry.Key;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The subscriptions of one connection, and the messages on their way to its event loop. */
public final class Subscriber implements Subscriptions.Listener {
  static final AttributeKey<Subscriber> KEY = AttributeKey.valueOf("subscriber");

  private static final int BYTES_PER_UNIT = 2 << 10;

  private final Connection connection;
  private final DeliveryLine line;
  private final Map<SubscriptionKind, Set<Key>> names = new EnumMap<>(SubscriptionKind.class);
  private List<Reply> mailbox = new ArrayList<>();
  private long mailboxBytes;
  private boolean inLine;
  private boolean closed;

  Subscriber(Connection connection, DeliveryLine line) {
    this.line = line;
    this.connection = connection;
  }

  /** Null unless the connection has a subscription. Any thread. */
  public static @Nullable Subscriber of(Connection connection) {
    return connection.attribute(KEY).get();
  }

  /** Whether the connection is in the subscriber mode of RESP2, which allows few commands. */
  public static boolean isRestricted(Connection connection) {
    return connection.session().version() == RespVersion.RESP2 && of(connection) != null;
  }

  /** The type for the filters of CLIENT LIST and CLIENT KILL. */
  public static String clientType(Connection connection) {
    return of(connection) == null ? "normal" : "pubsub";
  }

  /** The subscription counts as CLIENT LIST shows them. */
  public static String clientFields(Connection connection) {
    Subscriber subscriber = of(connection);
    return Stream.of(SubscriptionKind.values())
        .map(kind -> kind.word("sub=") + (subscriber == null ? 0 : subscriber.count(kind)))
        .collect(Collectors.joining(" "));
  }

  /** Any thread. */
  public synchronized List<Key> names(SubscriptionKind kind) {
    return List.copyOf(setOf(kind));
  }

  synchronized boolean isEmpty() {
    return names.values().stream().allMatch(Set::isEmpty);
  }

  /** Notes a subscription and queues its confirmation. */
  synchronized void subscribed(SubscriptionKind kind, Key name) {
    setOf(kind).add(name);
    confirm(kind, "subscribe", name);
  }

  /** The name is null if there was nothing to unsubscribe from. */
  synchronized void unsubscribed(SubscriptionKind kind, @Nullable Key name) {
    setOf(kind).remove(name);
    confirm(kind, "unsubscribe", name);
  }

  private void confirm(SubscriptionKind kind, String verb, @Nullable Key name) {
    int count =
        kind == SubscriptionKind.SHARD
            ? count(kind)
            : count(SubscriptionKind.CHANNEL) + count(SubscriptionKind.PATTERN);
    Reply subject = name == null ? Reply.NIL : new Reply.Bulk(name.bytes());
    // The command drains the mailbox itself.
    queue(
        new Reply.Aggregate(
            Reply.Aggregate.Kind.PUSH,
            List.of(Reply.Bulk.of(kind.word(verb)), subject, Reply.number(count))));
  }

  @Override
  public synchronized void onMessage(Reply push) {
    queue(push);
    if (!inLine && !closed) {
      inLine = true;
      line.add(this);
    }
  }

  private void queue(Reply push) {
    if (closed) {
      return;
    }
    mailbox.add(push);
    mailboxBytes += ReplyWriter.sizeOf(push);
    if (mailboxBytes > connection.settings().limits().outputBufferBytes()) {
      onLoss("undelivered messages exceed client-output-buffer-limit");
    }
  }

  @Override
  public synchronized void onLoss(String reason) {
    if (!closed) {
      closed = true;
      connection.kill(reason);
    }
  }

  /** The size of the messages that are on their way to its event loop. Any thread. */
  public synchronized long mailboxBytes() {
    return mailboxBytes;
  }

  /** Writes the queued messages; in the connection's event loop. */
  void drain() {
    takeMailbox().forEach(connection::push);
  }

  /** Leaves the line. Returns the work of the next {@link #drain}, in units of a short message. */
  synchronized long leaveLine() {
    inLine = false;
    return mailbox.size() + mailboxBytes / BYTES_PER_UNIT;
  }

  private synchronized List<Reply> takeMailbox() {
    List<Reply> taken = mailbox;
    mailbox = new ArrayList<>();
    mailboxBytes = 0;
    return taken;
  }

  private synchronized int count(SubscriptionKind kind) {
    return setOf(kind).size();
  }

  private Set<Key> setOf(SubscriptionKind kind) {
    return names.computeIfAbsent(kind, _ -> new LinkedHashSet<>());
  }
}
