package io.starling.node.client.pubsub;

import io.starling.node.client.connection.Arguments;
import io.starling.node.client.connection.Connection;
import io.starling.node.client.connection.ConnectionCommand;
import io.starling.node.client.connection.ConnectionExtension;
import io.starling.node.client.connection.PortMode;
import io.starling.node.client.io.TaskLoop;
import io.starling.node.client.reply.PendingReply;
import io.starling.node.command.Command;
import io.starling.node.command.Effect.Publication;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.spec.Trait;
import io.starling.node.pubsub.NameFilter;
import io.starling.node.pubsub.SubscriptionKind;
import io.starling.node.pubsub.Subscriptions;
import io.starling.storage.entry.Key;
import io.starling.storage.id.HashSlot;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** The SUBSCRIBE and UNSUBSCRIBE commands. They answer with pushes, in line with the messages. */
final class SubscribeCommands implements ConnectionExtension {
  private static final Reply MONITOR =
      Arguments.error("a connection cannot both monitor and subscribe");

  private final Broker ofApplications;
  private final Broker ofSentinel;
  private final Map<TaskLoop, DeliveryLine> lines =
      Collections.synchronizedMap(new LinkedHashMap<>());
  private final AtomicInteger subscribers = new AtomicInteger();

  SubscribeCommands(Broker ofApplications, Broker ofSentinel) {
    this.ofApplications = ofApplications;
    this.ofSentinel = ofSentinel;
  }

  private Broker brokerOf(Connection connection) {
    return connection.mode() == PortMode.SENTINEL ? ofSentinel : ofApplications;
  }

  int subscriberCount() {
    return subscribers.get();
  }

  @Override
  public Map<String, ConnectionCommand> commands(PortMode mode) {
    Map<String, ConnectionCommand> commands = new TreeMap<>();
    for (SubscriptionKind kind : SubscriptionKind.values()) {
      commands.put(
          kind.word("subscribe"),
          ConnectionCommand.inOrder(
              withPositions(
                  (connection, arguments) -> subscribe(connection, kind, namesIn(arguments)))));
      commands.put(
          kind.word("unsubscribe"),
          ConnectionCommand.inOrder(
              ConnectionCommand.answering(
                  (connection, arguments) -> unsubscribe(connection, kind, namesIn(arguments)))));
    }
    return commands;
  }

  @Override
  public List<ConnectionExtension.Check> checks() {
    return List.of((connection, command, arguments) ->
        subscribers.get() == 0 ? null : refusal(connection, command));
  }

  private static @Nullable Reply refusal(Connection connection, Command command) {
    if (Subscriber.of(connection) == null) {
      return null;
    }
    if (Subscriber.isRestricted(connection) && !command.has(Trait.ALLOWED_WHILE_SUBSCRIBED)) {
      return Arguments.error(
          "Can't execute '"
              + command.name()
              + "': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET"
              + " are allowed in this context");
    }
    return command.has(Trait.MONITOR) ? MONITOR : null;
  }

  @Override
  public boolean keepsOpen(Connection connection) {
    return Subscriber.of(connection) != null;
  }

  @Override
  public void onReset(Connection connection) {
    detach(connection);
  }

  @Override
  public void onClose(Connection connection) {
    detach(connection);
  }

  /** See {@link io.starling.node.pubsub.PubSub#knowsPositions}. */
  private ConnectionCommand withPositions(ConnectionCommand.Immediate command) {
    return (connection, arguments, reply) -> {
      Runnable answer =
          () -> {
            // The user may have lost the channel while this waited.
            Reply refusal = connection.recheck(arguments);
            reply.receive(refusal == null ? command.answer(connection, arguments) : refusal);
          };
      Broker broker = brokerOf(connection);
      if (broker.knowsPositions()) {
        answer.run();
      } else {
        broker.query(
            NameFilter.listing(SubscriptionKind.CHANNEL, List.of()),
            _ -> connection.loop().execute(answer));
      }
    };
  }

  private Reply subscribe(Connection connection, SubscriptionKind kind, List<Key> names) {
    if (!connection.isOpen()) {
      return PendingReply.NONE;
    }
    if (connection.isMonitor()) {
      return MONITOR;
    }
    if (names.stream().anyMatch(name -> name.length() > Publication.CHANNEL_BYTES_MAX)) {
      return Arguments.error(Publication.CHANNEL_TOO_LONG);
    }
    if (kind == SubscriptionKind.SHARD
        && connection.mode() == PortMode.CLUSTER
        && names.stream().map(name -> HashSlot.of(name.bytes())).distinct().count() > 1) {
      return Reply.failure(ErrorCode.CROSSSLOT, "Keys in request don't hash to the same slot");
    }
    Subscriber subscriber = subscriberOf(connection);
    if (!brokerOf(connection).withSubscriptions(table -> addAll(table, kind, names, subscriber))) {
      return Arguments.error("this node has reached its limit of subscriptions");
    }
    if (connection.attribute(Subscriber.KEY).getAndSet(subscriber) == null) {
      subscribers.incrementAndGet();
      connection.beginLongWait();
    }
    subscriber.drain();
    return PendingReply.NONE;
  }

  private static boolean addAll(
      Subscriptions table, SubscriptionKind kind, List<Key> names, Subscriber subscriber) {
    if (!table.hasRoomFor(kind, names)) {
      return false;
    }
    for (Key name : names) {
      table.add(kind, name, subscriber);
      subscriber.subscribed(kind, name);
    }
    return true;
  }

  private Reply unsubscribe(Connection connection, SubscriptionKind kind, List<Key> given) {
    Subscriber subscriber = subscriberOf(connection);
    List<Key> names = given.isEmpty() ? subscriber.names(kind) : given;
    brokerOf(connection).remove(kind, names, subscriber);
    names.forEach(name -> subscriber.unsubscribed(kind, name));
    if (names.isEmpty()) {
      subscriber.unsubscribed(kind, null);
    }
    subscriber.drain();
    if (subscriber.isEmpty()) {
      detach(connection);
    }
    return PendingReply.NONE;
  }

  /** Ends all subscriptions without confirmations. No message follows. */
  private void detach(Connection connection) {
    Subscriber subscriber = connection.attribute(Subscriber.KEY).getAndSet(null);
    if (subscriber != null) {
      subscribers.decrementAndGet();
      for (SubscriptionKind kind : SubscriptionKind.values()) {
        brokerOf(connection).remove(kind, subscriber.names(kind), subscriber);
      }
      subscriber.drain();
    }
  }

  private Subscriber subscriberOf(Connection connection) {
    Subscriber known = Subscriber.of(connection);
    return known == null
        ? new Subscriber(connection, lines.computeIfAbsent(connection.loop(), DeliveryLine::new))
        : known;
  }

  private static List<Key> namesIn(List<byte[]> arguments) {
    return arguments.stream().skip(1).map(Key::of).toList();
  }
}
