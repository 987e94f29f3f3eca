package io.starling.node.command.table;

import static io.starling.node.command.CommandFlag.FAST;
import static io.starling.node.command.CommandFlag.LOADING;
import static io.starling.node.command.CommandFlag.NOSCRIPT;
import static io.starling.node.command.CommandFlag.PUBSUB;
import static io.starling.node.command.CommandFlag.STALE;
import static io.starling.node.command.CommandGroup.flags;
import static io.starling.node.command.KeyRange.ALL;
import static io.starling.node.command.KeyRange.NONE;
import static io.starling.node.command.KeyRange.ONE;

import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.CommandGroup;
import io.starling.node.command.ExecutionScope;
import io.starling.node.command.KeyRange;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * The rows of the {@link CommandTable} for pub/sub. The key positions of the sharded commands are
 * channels: cluster clients route by them.
 */
final class PubSubRows {
  private static final Set<CommandFlag> SUBSCRIBING = flags(PUBSUB, NOSCRIPT, LOADING, STALE);
  private static final Set<CommandFlag> PUBLISHING = flags(PUBSUB, LOADING, STALE, FAST);
  private static final Set<CommandFlag> QUERY = flags(PUBSUB, LOADING, STALE);

  private static final List<Command> QUERIES =
      List.of(
          row("pubsub|channels", -2, QUERY, NONE)
              .since("2.8.0", "Lists channels with subscribers."),
          row("pubsub|numsub", -2, QUERY, NONE).since("2.8.0", "Counts subscribers by channel."),
          row("pubsub|numpat", 2, QUERY, NONE).since("2.8.0", "Counts the distinct patterns."),
          row("pubsub|shardchannels", -2, QUERY, NONE)
              .since("7.0.0", "Lists shard channels with subscribers."),
          row("pubsub|shardnumsub", -2, QUERY, NONE)
              .since("7.0.0", "Counts subscribers by shard channel."),
          row("pubsub|help", 2, flags(LOADING, STALE), NONE)
              .since("6.2.0", "Lists the subcommands."));

  static final List<Command> ROWS =
      List.of(
          row("subscribe", -2, SUBSCRIBING, NONE).since("2.0.0", "Subscribes to channels."),
          row("unsubscribe", -1, SUBSCRIBING, NONE)
              .since("2.0.0", "Ends subscriptions to channels."),
          row("psubscribe", -2, SUBSCRIBING, NONE)
              .since("2.0.0", "Subscribes to channels by pattern."),
          row("punsubscribe", -1, SUBSCRIBING, NONE)
              .since("2.0.0", "Ends subscriptions to patterns."),
          row("ssubscribe", -2, SUBSCRIBING, ALL).since("7.0.0", "Subscribes to shard channels."),
          row("sunsubscribe", -1, SUBSCRIBING, ALL)
              .since("7.0.0", "Ends subscriptions to shard channels."),
          row("publish", 3, PUBLISHING, NONE).since("2.0.0", "Sends a message to a channel."),
          row("spublish", 3, PUBLISHING, ONE).since("7.0.0", "Sends a message to a shard channel."),
          row("pubsub", -2, Collections.emptySet(), NONE)
              .since("2.8.0", "Pub/sub queries.")
              .with(QUERIES));

  private PubSubRows() {}

  private static Command row(String name, int arity, Set<CommandFlag> flags, KeyRange channels) {
    return new CommandGroup("pubsub")
        .row(name, arity, flags, channels, new ExecutionScope.ByConnection());
  }
}
