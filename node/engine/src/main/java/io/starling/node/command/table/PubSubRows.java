package io.starling.node.command.table;

import static io.starling.node.command.CommandFlag.FAST;
import static io.starling.node.command.CommandFlag.LOADING;
import static io.starling.node.command.CommandFlag.NOSCRIPT;
import static io.starling.node.command.CommandFlag.PUBSUB;
import static io.starling.node.command.CommandFlag.STALE;
import static io.starling.node.command.CommandFlags.ANY_TIME;
import static io.starling.node.command.CommandFlags.flags;
import static io.starling.node.command.Row.connection;
import static io.starling.node.command.Row.container;
import static io.starling.node.command.spec.KeyUsage.NOT_KEY;
import static io.starling.node.command.spec.Keys.NO_KEYS;
import static io.starling.node.command.spec.Keys.allKeys;
import static io.starling.node.command.spec.Keys.key;
import static io.starling.node.command.spec.Trait.ALLOWED_WHILE_SUBSCRIBED;
import static io.starling.node.command.spec.Trait.IRREGULAR_REPLIES;

import io.starling.node.command.Command;
import io.starling.node.command.CommandFlags;
import io.starling.node.command.CommandGroup;
import io.starling.node.command.Effect;
import io.starling.node.command.Row;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.spec.Channels;
import io.starling.node.command.spec.WriteKind;
import io.starling.storage.entry.Entry;
import java.util.List;

/**
 * The rows of the {@link CommandTable} for pub/sub. The key positions of the sharded commands are
 * channels: cluster clients route by them.
 */
final class PubSubRows {
  private static final CommandFlags SUBSCRIBING = flags(PUBSUB, NOSCRIPT, LOADING, STALE);
  private static final CommandFlags PUBLISHING = flags(PUBSUB, LOADING, STALE, FAST);
  private static final CommandFlags QUERY = flags(PUBSUB, LOADING, STALE);

  /** At these prices the messages of one request fill at most half of the publication log. */
  private static final int PUBLICATION_UNITS = 50;

  private static final int PUBLISHED_BYTES_PER_UNIT = 8;

  static final List<Command> ROWS =
      CommandGroup.PUBSUB.of(
          connection("subscribe", -2, SUBSCRIBING, NO_KEYS)
              .since("2.0.0", "Subscribes to channels.")
              .noTips()
              .channels(Channels.ALL)
              .traits(IRREGULAR_REPLIES, ALLOWED_WHILE_SUBSCRIBED)
              .syntax("<channel> ..."),
          connection("unsubscribe", -1, SUBSCRIBING, NO_KEYS)
              .since("2.0.0", "Ends subscriptions to channels.")
              .noTips()
              .channels(Channels.NONE)
              .traits(IRREGULAR_REPLIES, ALLOWED_WHILE_SUBSCRIBED)
              .syntax("[<channel> ...]"),
          connection("psubscribe", -2, SUBSCRIBING, NO_KEYS)
              .since("2.0.0", "Subscribes to channels by pattern.")
              .noTips()
              .channels(Channels.PATTERNS)
              .traits(IRREGULAR_REPLIES, ALLOWED_WHILE_SUBSCRIBED)
              .syntax("(<pattern>) ..."),
          connection("punsubscribe", -1, SUBSCRIBING, NO_KEYS)
              .since("2.0.0", "Ends subscriptions to patterns.")
              .noTips()
              .channels(Channels.NONE)
              .traits(IRREGULAR_REPLIES, ALLOWED_WHILE_SUBSCRIBED)
              .syntax("[<pattern> ...]"),
          connection("ssubscribe", -2, SUBSCRIBING, allKeys(NOT_KEY))
              .since("7.0.0", "Subscribes to shard channels.")
              .noTips()
              .channels(Channels.ALL)
              .traits(IRREGULAR_REPLIES, ALLOWED_WHILE_SUBSCRIBED)
              .syntax("<shardchannel> ..."),
          connection("sunsubscribe", -1, SUBSCRIBING, allKeys(NOT_KEY))
              .since("7.0.0", "Ends subscriptions to shard channels.")
              .noTips()
              .channels(Channels.NONE)
              .traits(IRREGULAR_REPLIES, ALLOWED_WHILE_SUBSCRIBED)
              .syntax("[<shardchannel> ...]"),
          connection("publish", 3, PUBLISHING, NO_KEYS)
              .since("2.0.0", "Sends a message to a channel.")
              .noTips()
              .channels(Channels.FIRST)
              .writeKind(WriteKind.PUBLICATION)
              .nested((view, arguments) -> publish(view, arguments, /* sharded= */ false))
              .syntax("<channel> <message>"),
          connection("spublish", 3, PUBLISHING, key(NOT_KEY))
              .since("7.0.0", "Sends a message to a shard channel.")
              .noTips()
              .channels(Channels.FIRST)
              .writeKind(WriteKind.PUBLICATION)
              .nested((view, arguments) -> publish(view, arguments, /* sharded= */ true))
              .syntax("<shardchannel> <message>"),
          container("pubsub", pubsubSubcommands()).since("2.8.0", "Pub/sub queries."));

  private PubSubRows() {}

  private static Row[] pubsubSubcommands() {
    return new Row[] {
      connection("pubsub|channels", -2, QUERY, NO_KEYS)
          .since("2.8.0", "Lists channels with subscribers.")
          .noTips()
          .syntax("[<pattern>]")
          .channels(Channels.NONE),
      connection("pubsub|numsub", -2, QUERY, NO_KEYS)
          .since("2.8.0", "Counts subscribers by channel, without patterns.")
          .noTips()
          .syntax("[<channel> ...]")
          .channels(Channels.NONE),
      connection("pubsub|numpat", 2, QUERY, NO_KEYS)
          .since("2.8.0", "Counts the distinct patterns.")
          .noTips()
          .channels(Channels.NONE),
      connection("pubsub|shardchannels", -2, QUERY, NO_KEYS)
          .since("7.0.0", "Lists shard channels with subscribers.")
          .noTips()
          .syntax("[<pattern>]")
          .channels(Channels.NONE),
      connection("pubsub|shardnumsub", -2, QUERY, NO_KEYS)
          .since("7.0.0", "Counts subscribers by shard channel.")
          .noTips()
          .syntax("[<channel> ...]")
          .channels(Channels.NONE),
      connection("pubsub|help", 2, ANY_TIME, NO_KEYS)
          .since("6.2.0", "Lists the subcommands.")
          .noTips()
    };
  }

  private static Reply publish(SegmentView view, List<byte[]> arguments, boolean sharded) {
    if (arguments.get(1).length > Effect.Publication.CHANNEL_BYTES_MAX) {
      throw new RefusedException(Effect.Publication.CHANNEL_TOO_LONG);
    }
    if (arguments.get(2).length > Entry.VALUE_LENGTH_MAX) {
      return Limits.argumentTooLong(arguments.get(2).length);
    }
    view.charge(
        PUBLICATION_UNITS
            + (arguments.get(1).length + arguments.get(2).length) / PUBLISHED_BYTES_PER_UNIT);
    view.emit(new Effect.Publication(arguments.get(1), arguments.get(2), sharded));
    return Reply.number(
        view.services().subscriberEstimate(arguments.get(1), sharded, view::charge));
  }
}
