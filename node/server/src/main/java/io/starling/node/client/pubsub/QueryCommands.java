package io.starling.node.client.pubsub;

import io.starling.node.client.connection.Arguments;
import io.starling.node.client.connection.Connection;
import io.starling.node.client.connection.ConnectionCommand;
import io.starling.node.client.connection.ConnectionExtension;
import io.starling.node.client.connection.PortMode;
import io.starling.node.command.Effect.Publication;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.reply.Reply;
import io.starling.node.pubsub.NameFilter;
import io.starling.node.pubsub.SubscriberCounts;
import io.starling.node.pubsub.SubscriptionKind;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.storage.entry.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/** PUBSUB. The cluster port answers for this node alone, since its clients ask every node. */
record QueryCommands(Broker broker) implements ConnectionExtension {
  private static final byte[] ANY = {'*'};
  private static final Reply OVER_LIMIT =
      Arguments.error("the query exceeds the size or work limit; ask for fewer channels");

  @Override
  public Map<String, ConnectionCommand> commands(PortMode mode) {
    return Map.of(
        "pubsub|channels",
        channels(SubscriptionKind.CHANNEL),
        "pubsub|shardchannels",
        channels(SubscriptionKind.SHARD),
        "pubsub|numsub",
        subscribers(SubscriptionKind.CHANNEL),
        "pubsub|shardnumsub",
        subscribers(SubscriptionKind.SHARD),
        "pubsub|numpat",
        this::patterns);
  }

  private ConnectionCommand channels(SubscriptionKind kind) {
    return (connection, arguments, reply) -> {
      byte[] pattern = arguments.size() > 2 ? arguments.get(2) : ANY;
      if (arguments.size() > 3) {
        reply.receive(
            Arguments.error(
                "unknown subcommand or wrong number of arguments for '"
                    + Arguments.text(arguments.get(1))
                    + "'. Try PUBSUB HELP."));
      } else if (pattern.length > Publication.CHANNEL_BYTES_MAX) {
        reply.receive(Arguments.error(Publication.CHANNEL_TOO_LONG));
      } else {
        ask(connection, NameFilter.matching(kind, pattern), QueryCommands::names, reply);
      }
    };
  }

  private ConnectionCommand subscribers(SubscriptionKind kind) {
    return (connection, arguments, reply) -> {
      if (Limits.refusal(arguments) != null) {
        reply.receive(OVER_LIMIT);
        return;
      }
      List<Key> names = arguments.stream().skip(2).map(Key::of).toList();
      ask(connection, NameFilter.listing(kind, names), counts -> pairs(names, counts), reply);
    };
  }

  private void patterns(Connection connection, List<byte[]> arguments, ReplyReceiver reply) {
    ask(
        connection,
        NameFilter.matching(SubscriptionKind.PATTERN, ANY),
        counts -> Reply.number(counts.size()),
        reply);
  }

  private void ask(
      Connection connection,
      NameFilter filter,
      Function<Map<Key, Long>, Reply> format,
      ReplyReceiver reply) {
    Consumer<SubscriberCounts> answer =
        counts -> reply.receive(counts.isOverLimit() ? OVER_LIMIT : format.apply(counts.byName()));
    if (connection.mode() == PortMode.CLUSTER) {
      answer.accept(broker.withSubscriptions(table -> table.count(filter)));
    } else {
      connection.holdUntilAnswered();
      broker.query(filter, counts -> connection.loop().execute(() -> answer.accept(counts)));
    }
  }

  private static Reply names(Map<Key, Long> counts) {
    return new Reply.Array(
        counts.keySet().stream().<Reply>map(name -> new Reply.Bulk(name.bytes())).toList());
  }

  private static Reply pairs(List<Key> names, Map<Key, Long> counts) {
    List<Reply> items = new ArrayList<>();
    for (Key name : names) {
      items.add(new Reply.Bulk(name.bytes()));
      items.add(Reply.number(counts.getOrDefault(name, 0L)));
    }
    return new Reply.Array(items);
  }
}
