package io.starling.node.client.pubsub;

import io.starling.node.client.connection.Arguments;
import io.starling.node.client.connection.ConnectionCommand;
import io.starling.node.client.connection.ConnectionExtension;
import io.starling.node.client.connection.PortMode;
import io.starling.node.command.Effect.Publication;
import io.starling.node.command.NodeQueries;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.reply.Reply;
import io.starling.node.pubsub.NameFilter;
import io.starling.node.pubsub.SubscriberCounts;
import io.starling.node.pubsub.SubscriptionKind;
import io.starling.storage.entry.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** PUBSUB. The cluster port answers for this node alone, since its clients ask every node. */
record QueryCommands(Broker broker) implements ConnectionExtension {
  private static final byte[] ANY = {'*'};
  private static final Reply OVER_LIMIT =
      Arguments.error("the query exceeds the size or work limit; ask for fewer channels");

  @Override
  public Map<String, ConnectionCommand> commands(PortMode mode) {
    Map<String, ConnectionCommand> commands = new TreeMap<>();
    queries(mode)
        .forEach((name, query) ->
            commands.put(
                name,
                (connection, arguments, reply) -> {
                  connection.holdUntilAnswered();
                  query.ask(
                      arguments, answer -> connection.loop().execute(() -> reply.receive(answer)));
                }));
    return commands;
  }

  Map<String, NodeQueries.Query> queries(PortMode mode) {
    Map<String, NodeQueries.Query> all = new TreeMap<>();
    all.put("pubsub|channels", channels(mode, SubscriptionKind.CHANNEL));
    all.put("pubsub|shardchannels", channels(mode, SubscriptionKind.SHARD));
    all.put("pubsub|numsub", subscribers(mode, SubscriptionKind.CHANNEL));
    all.put("pubsub|shardnumsub", subscribers(mode, SubscriptionKind.SHARD));
    all.put("pubsub|numpat", (arguments, reply) -> patterns(mode, reply));
    return all;
  }

  private NodeQueries.Query channels(PortMode mode, SubscriptionKind kind) {
    return (arguments, reply) -> {
      byte[] pattern = arguments.size() > 2 ? arguments.get(2) : ANY;
      if (arguments.size() > 3) {
        reply.accept(
            Arguments.error(
                "unknown subcommand or wrong number of arguments for '"
                    + Arguments.text(arguments.get(1))
                    + "'. Try PUBSUB HELP."));
      } else if (pattern.length > Publication.CHANNEL_BYTES_MAX) {
        reply.accept(Arguments.error(Publication.CHANNEL_TOO_LONG));
      } else {
        ask(mode, NameFilter.matching(kind, pattern), QueryCommands::names, reply);
      }
    };
  }

  private NodeQueries.Query subscribers(PortMode mode, SubscriptionKind kind) {
    return (arguments, reply) -> {
      if (Limits.refusal(arguments) != null) {
        reply.accept(OVER_LIMIT);
        return;
      }
      List<Key> names = arguments.stream().skip(2).map(Key::of).toList();
      ask(mode, NameFilter.listing(kind, names), counts -> pairs(names, counts), reply);
    };
  }

  private void patterns(PortMode mode, Consumer<Reply> reply) {
    ask(
        mode,
        NameFilter.matching(SubscriptionKind.PATTERN, ANY),
        counts -> Reply.number(counts.size()),
        reply);
  }

  private void ask(
      PortMode mode,
      NameFilter filter,
      Function<Map<Key, Long>, Reply> format,
      Consumer<Reply> reply) {
    Consumer<SubscriberCounts> answer =
        counts -> reply.accept(counts.isOverLimit() ? OVER_LIMIT : format.apply(counts.byName()));
    if (mode == PortMode.CLUSTER) {
      answer.accept(broker.withSubscriptions(table -> table.count(filter)));
    } else {
      broker.query(filter, answer);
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
