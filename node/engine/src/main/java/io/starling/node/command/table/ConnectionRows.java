package io.starling.node.command.table;

import static io.starling.node.command.CommandFlag.ADMIN;
import static io.starling.node.command.CommandFlag.ALLOW_BUSY;
import static io.starling.node.command.CommandFlag.FAST;
import static io.starling.node.command.CommandFlag.LOADING;
import static io.starling.node.command.CommandFlag.NOSCRIPT;
import static io.starling.node.command.CommandFlag.NO_AUTH;
import static io.starling.node.command.CommandFlag.STALE;
import static io.starling.node.command.CommandFlags.ANY_TIME;
import static io.starling.node.command.CommandFlags.flags;
import static io.starling.node.command.Row.container;
import static io.starling.node.command.Row.local;
import static io.starling.node.command.spec.Tip.ALL_SUCCEEDED;
import static io.starling.node.command.spec.Tip.OUTPUT_VARIES;
import static io.starling.node.command.spec.Tip.TO_ALL_SHARDS;
import static io.starling.node.command.spec.Trait.ALLOWED_WHILE_SUBSCRIBED;
import static io.starling.node.command.spec.Trait.ENDS_TRANSACTION;
import static io.starling.node.command.spec.Trait.IRREGULAR_REPLIES;
import static io.starling.node.command.spec.Trait.NEVER_QUEUED;

import io.starling.node.command.Command;
import io.starling.node.command.CommandErrors;
import io.starling.node.command.CommandFlags;
import io.starling.node.command.CommandGroup;
import io.starling.node.command.Row;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.keyspace.Databases;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.spec.Secrets;
import io.starling.node.command.spec.Trait;
import java.util.List;
import java.util.stream.Stream;

/** The rows of the {@link CommandTable} that concern the client's own connection. */
final class ConnectionRows {
  private static final Reply PONG = new Reply.Status("PONG");
  private static final CommandFlags OPERATOR = flags(ADMIN, NOSCRIPT, LOADING, STALE);
  private static final CommandFlags GREETING =
      flags(NOSCRIPT, LOADING, STALE, FAST, NO_AUTH, ALLOW_BUSY);

  static final List<Command> ROWS =
      CommandGroup.CONNECTION.of(
          local("ping", -1, flags(FAST))
              .since("1.0.0", "Returns PONG or the given message.")
              .tips(TO_ALL_SHARDS, ALL_SUCCEEDED)
              .nested(ConnectionRows::ping)
              .traits(ALLOWED_WHILE_SUBSCRIBED)
              .syntax("[<message>]"),
          local("echo", 2, ANY_TIME.and(FAST))
              .since("1.0.0", "Returns the given message.")
              .noTips()
              .nested((view, arguments) -> new Reply.Bulk(arguments.get(1)))
              .syntax("<message>"),
          local("auth", -2, GREETING)
              .since("1.0.0", "Authenticates the connection.")
              .noTips()
              .secrets(Secrets.ALL)
              .syntax("[<username>] <password>"),
          local("hello", -1, GREETING)
              .since("6.0.0", "Negotiates the protocol version.")
              .noTips()
              .secrets(Secrets.HELLO_OPTIONS)
              .syntax("[<protover:int> [AUTH <username> <password>] [SETNAME <clientname>]]"),
          local("select", 2, ANY_TIME.and(FAST))
              .since("1.0.0", "Selects a database.")
              .noTips()
              .nested(ConnectionRows::select)
              .traits(Trait.SELECT)
              .syntax("<index:int>"),
          local("quit", -1, GREETING)
              .since("1.0.0", "Closes the connection.")
              .noTips()
              .traits(NEVER_QUEUED, ENDS_TRANSACTION, ALLOWED_WHILE_SUBSCRIBED),
          local("reset", 1, GREETING)
              .since("6.2.0", "Resets the connection's state.")
              .noTips()
              .traits(NEVER_QUEUED, ENDS_TRANSACTION, ALLOWED_WHILE_SUBSCRIBED),
          container(
                  "client",
                  Stream.of(clientSubcommands(), trackingSubcommands())
                      .flatMap(Stream::of)
                      .toArray(Row[]::new))
              .since("2.4.0", "Client connection commands."));

  private ConnectionRows() {}

  private static Row[] clientSubcommands() {
    return new Row[] {
      local("client|id", 2, ANY_TIME.and(NOSCRIPT))
          .since("5.0.0", "Returns the connection's ID.")
          .noTips(),
      local("client|getname", 2, ANY_TIME.and(NOSCRIPT))
          .since("2.6.9", "Returns the connection's name.")
          .noTips(),
      local("client|setname", 3, ANY_TIME.and(NOSCRIPT))
          .since("2.6.9", "Names the connection.")
          .noTips()
          .syntax("<connection-name>"),
      local("client|setinfo", 4, ANY_TIME.and(NOSCRIPT))
          .since("7.2.0", "Sets the library name or version.")
          .noTips()
          .syntax("(LIB-NAME <libname>|LIB-VER <libver>)"),
      local("client|info", 2, ANY_TIME.and(NOSCRIPT))
          .since("6.2.0", "Describes this connection.")
          .tips(OUTPUT_VARIES),
      local("client|list", -2, OPERATOR)
          .since("2.4.0", "Describes open connections.")
          .tips(OUTPUT_VARIES)
          .syntax("[TYPE (NORMAL|MASTER|REPLICA|PUBSUB)] [ID <client-id:int> ...]"),
      local("client|kill", -3, OPERATOR)
          .since("2.4.0", "Closes connections.")
          .noTips()
          .syntax("[<address>] [(<filter> <value>) ...]"),
      local("client|unblock", -3, OPERATOR)
          .since("5.0.0", "Ends a client's blocking command.")
          .noTips()
          .syntax("<client-id:int> [TIMEOUT|ERROR]"),
      local("client|reply", 3, ANY_TIME.and(NOSCRIPT))
          .since("3.2.0", "Turns replies on or off.")
          .noTips()
          .traits(IRREGULAR_REPLIES)
          .syntax("(ON|OFF|SKIP)"),
      local("client|no-evict", 3, OPERATOR)
          .since("7.0.0", "Accepted but has no effect.")
          .noTips()
          .syntax("(ON|OFF)"),
      local("client|no-touch", 3, ANY_TIME.and(NOSCRIPT))
          .since("7.2.0", "Keeps its commands from counting as accesses for eviction.")
          .noTips()
          .syntax("(ON|OFF)"),
      local("client|maint_notifications", -3, ANY_TIME.and(NOSCRIPT))
          .since(
              "7.4.0", "Asks for a MOVING message when the connection should go to another node.")
          .noTips()
          .syntax("(ON [MOVING-ENDPOINT-TYPE <type>]|OFF)"),
      local("client|help", 2, ANY_TIME).since("5.0.0", "Lists the subcommands.").noTips(),
      local("client|levels", -2, ANY_TIME.and(NOSCRIPT))
          .since("7.0.0", "Gets or sets the write and read consistency levels.")
          .noTips()
          .syntax("[WRITE (QUORUM|ONE|ALL)] [READ (PRIMARY|ONE)]"),
      local("client|ordering", -2, ANY_TIME.and(NOSCRIPT))
          .since("7.0.0", "Gets or sets how strictly the connection's commands are ordered.")
          .noTips()
          .syntax("[DEFAULT|STRICT]")
    };
  }

  private static Row[] trackingSubcommands() {
    return new Row[] {
      local("client|tracking", -3, ANY_TIME.and(NOSCRIPT))
          .since("6.0.0", "Turns invalidations for a client-side cache on or off.")
          .noTips()
          .syntax(
              "(ON|OFF) [REDIRECT <id:int>] [BCAST|OPTIN|OPTOUT] [(PREFIX <prefix>) ...] [NOLOOP]"),
      local("client|caching", 3, ANY_TIME.and(NOSCRIPT))
          .since("6.0.0", "Says whether the next command is tracked.")
          .noTips()
          .syntax("(YES|NO)")
          .traits(Trait.KEEPS_CACHING_MARK, Trait.SETS_CACHING_MARK),
      local("client|getredir", 2, ANY_TIME.and(NOSCRIPT))
          .since("6.0.0", "Returns the connection that gets the invalidations.")
          .noTips()
          .traits(Trait.KEEPS_CACHING_MARK),
      local("client|trackinginfo", 2, ANY_TIME.and(NOSCRIPT))
          .since("6.2.0", "Describes the connection's tracking.")
          .noTips()
          .traits(Trait.KEEPS_CACHING_MARK)
    };
  }

  private static Reply ping(SegmentView view, List<byte[]> arguments) {
    if (arguments.size() > 2) {
      throw new RefusedException(CommandErrors.wrongArgumentCountText("ping"));
    }
    return arguments.size() == 1 ? PONG : new Reply.Bulk(arguments.get(1));
  }

  private static Reply select(SegmentView view, List<byte[]> arguments) {
    view.setContext(view.context().withDatabase(Databases.parseIndex(arguments.get(1))));
    return Reply.OK;
  }
}
