package io.starling.node.command.table;

import static io.starling.node.command.CommandFlag.ADMIN;
import static io.starling.node.command.CommandFlag.FAST;
import static io.starling.node.command.CommandFlag.LOADING;
import static io.starling.node.command.CommandFlag.NOSCRIPT;
import static io.starling.node.command.CommandFlag.STALE;
import static io.starling.node.command.CommandFlags.ANY_TIME;
import static io.starling.node.command.CommandFlags.flags;
import static io.starling.node.command.Row.connection;
import static io.starling.node.command.Row.container;
import static io.starling.node.command.Row.local;
import static io.starling.node.command.spec.AclCategory.DANGEROUS;
import static io.starling.node.command.spec.Keys.NO_KEYS;
import static io.starling.node.command.spec.Tip.ALL_SUCCEEDED;
import static io.starling.node.command.spec.Tip.ORDER_VARIES;
import static io.starling.node.command.spec.Tip.OUTPUT_VARIES;
import static io.starling.node.command.spec.Tip.SPECIAL_RESPONSE;
import static io.starling.node.command.spec.Tip.SUM_OF_REPLIES;
import static io.starling.node.command.spec.Tip.TO_ALL_NODES;
import static io.starling.node.command.spec.Tip.TO_ALL_SHARDS;
import static io.starling.node.command.spec.Trait.IRREGULAR_REPLIES;

import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.CommandFlags;
import io.starling.node.command.CommandGroup;
import io.starling.node.command.Row;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.spec.AclCategory;
import io.starling.node.command.spec.Secrets;
import io.starling.node.command.spec.Trait;
import java.util.List;

/** The rows of the {@link CommandTable} that inspect and configure the node. */
final class ServerRows {
  private static final CommandFlags OPERATOR = flags(ADMIN, NOSCRIPT, LOADING, STALE);

  private static final CommandFlags SAVING = flags(ADMIN, NOSCRIPT, CommandFlag.NO_ASYNC_LOADING);

  static final List<Command> ROWS =
      CommandGroup.SERVER.of(
          local("command", -1, ANY_TIME)
              .since("2.8.13", "Describes all commands.")
              .tips(ORDER_VARIES)
              .acl(AclCategory.CONNECTION)
              .traits(Trait.ON_SENTINEL_PORT)
              .subcommands(commandSubcommands()),
          local("info", -1, ANY_TIME)
              .since("1.0.0", "Returns this node's statistics.")
              .tips(OUTPUT_VARIES, TO_ALL_SHARDS, SPECIAL_RESPONSE)
              .acl(DANGEROUS)
              .traits(Trait.ON_SENTINEL_PORT)
              .syntax("[<section> ...]"),
          container("config", configSubcommands())
              .since("2.0.0", "Configuration commands.")
              .aclFromFlags(),
          container("slowlog", slowlogSubcommands())
              .since("2.2.12", "Slow log commands.")
              .aclFromFlags(),
          container("latency", latencySubcommands())
              .since("2.8.13", "Latency monitor commands.")
              .aclFromFlags(),
          container("acl", aclSubcommands())
              .since("6.0.0", "Access control commands.")
              .aclFromFlags(),
          container(
                  "module",
                  local("module|list", 2, flags(ADMIN, NOSCRIPT))
                      .since("4.0.0", "Lists the modules: there are none.")
                      .tips(ORDER_VARIES),
                  local("module|help", 2, ANY_TIME)
                      .since("5.0.0", "Lists the subcommands.")
                      .noTips())
              .since("4.0.0", "Module commands.")
              .aclFromFlags(),
          connection("save", 1, SAVING.and(CommandFlag.NO_MULTI), NO_KEYS)
              .since("1.0.0", "Syncs all acknowledged writes to disk.")
              .noTips()
              .aclFromFlags(),
          connection("bgsave", -1, SAVING, NO_KEYS)
              .since("1.0.0", "Starts a SAVE without waiting for it.")
              .noTips()
              .aclFromFlags()
              .syntax("[SCHEDULE]"),
          local("lastsave", 1, ANY_TIME.and(FAST))
              .since("1.0.0", "Returns the time of the latest SAVE through this node.")
              .tips(OUTPUT_VARIES)
              .acl(AclCategory.ADMIN, DANGEROUS),
          local("monitor", 1, OPERATOR)
              .since("1.0.0", "Streams the commands of this node's clients.")
              .noTips()
              .aclFromFlags()
              .traits(Trait.MONITOR, IRREGULAR_REPLIES),
          local("role", 1, ANY_TIME.and(NOSCRIPT, FAST))
              .since("2.8.12", "Returns the role.")
              .noTips()
              .traits(Trait.ON_SENTINEL_PORT)
              .acl(AclCategory.ADMIN, DANGEROUS),
          local("time", 1, ANY_TIME.and(FAST))
              .since("2.6.0", "Returns this node's wall-clock time.")
              .tips(OUTPUT_VARIES)
              .aclFromFlags()
              .nested(ServerRows::time));

  private ServerRows() {}

  private static Row[] commandSubcommands() {
    return new Row[] {
      local("command|count", 2, ANY_TIME).since("2.8.13", "Counts the commands.").noTips(),
      local("command|docs", -2, ANY_TIME)
          .since("7.0.0", "Returns documentation of commands.")
          .tips(ORDER_VARIES)
          .syntax("[<command> ...]"),
      local("command|info", -2, ANY_TIME)
          .since("2.8.13", "Describes some or all commands.")
          .tips(ORDER_VARIES)
          .syntax("[<command> ...]"),
      local("command|list", -2, ANY_TIME)
          .since("7.0.0", "Returns the names of commands.")
          .tips(ORDER_VARIES)
          .syntax("[FILTERBY ACLCAT <category> | PATTERN <pattern>]"),
      local("command|getkeys", -4, ANY_TIME)
          .since("2.8.13", "Finds the keys of a command.")
          .noTips()
          .syntax("<command> <arg> ...")
          .secrets(Secrets.AFTER_FIRST_ARGUMENT),
      local("command|getkeysandflags", -4, ANY_TIME)
          .since("7.0.0", "Finds keys and their use.")
          .noTips()
          .syntax("<command> <arg> ...")
          .secrets(Secrets.AFTER_FIRST_ARGUMENT),
      local("command|help", 2, ANY_TIME).since("5.0.0", "Lists the subcommands.").noTips()
    };
  }

  private static Row[] configSubcommands() {
    return new Row[] {
      local("config|get", -3, OPERATOR)
          .since("2.0.0", "Returns settings by pattern.")
          .noTips()
          .syntax("(<parameter>) ..."),
      local("config|set", -4, OPERATOR)
          .since("2.0.0", "Changes settings of this node.")
          .tips(TO_ALL_NODES, ALL_SUCCEEDED)
          .secrets(Secrets.PARAMETER_VALUES)
          .syntax("(<parameter> <value>) ..."),
      local("config|resetstat", 2, OPERATOR).since("2.0.0", "Resets the INFO counters.").noTips(),
      local("config|help", 2, ANY_TIME).since("5.0.0", "Lists the subcommands.").noTips()
    };
  }

  private static Row[] slowlogSubcommands() {
    return new Row[] {
      local("slowlog|get", -2, ANY_TIME.and(ADMIN))
          .since("2.2.12", "Returns the latest slow commands.")
          .tips(TO_ALL_NODES, OUTPUT_VARIES)
          .syntax("[<count>]"),
      local("slowlog|len", 2, ANY_TIME.and(ADMIN))
          .since("2.2.12", "Counts the slow log's entries.")
          .tips(TO_ALL_NODES, SUM_OF_REPLIES, OUTPUT_VARIES),
      local("slowlog|reset", 2, ANY_TIME.and(ADMIN))
          .since("2.2.12", "Empties the slow log.")
          .tips(TO_ALL_NODES, ALL_SUCCEEDED),
      local("slowlog|help", 2, ANY_TIME).since("6.2.0", "Lists the subcommands.").noTips()
    };
  }

  private static Row[] latencySubcommands() {
    return new Row[] {
      local("latency|latest", 2, OPERATOR)
          .since("2.8.13", "Returns each event's latest spike.")
          .tips(OUTPUT_VARIES, TO_ALL_NODES, SPECIAL_RESPONSE),
      local("latency|history", 3, OPERATOR)
          .since("2.8.13", "Returns the spikes of an event.")
          .tips(OUTPUT_VARIES, TO_ALL_NODES, SPECIAL_RESPONSE)
          .syntax("<event>"),
      local("latency|reset", -2, OPERATOR)
          .since("2.8.13", "Discards recorded spikes.")
          .tips(TO_ALL_NODES, ALL_SUCCEEDED)
          .syntax("[<event> ...]"),
      local("latency|histogram", -2, OPERATOR)
          .since("7.0.0", "Returns latencies by command.")
          .tips(OUTPUT_VARIES, TO_ALL_NODES, SPECIAL_RESPONSE)
          .syntax("[<command> ...]"),
      local("latency|doctor", 2, OPERATOR)
          .since("2.8.13", "Summarises the spikes as text.")
          .tips(OUTPUT_VARIES, TO_ALL_NODES, SPECIAL_RESPONSE),
      local("latency|graph", 3, OPERATOR)
          .since("2.8.13", "Draws the spikes of an event.")
          .tips(OUTPUT_VARIES, TO_ALL_NODES, SPECIAL_RESPONSE)
          .syntax("<event>"),
      local("latency|help", 2, ANY_TIME).since("2.8.13", "Lists the subcommands.").noTips()
    };
  }

  private static Row[] aclSubcommands() {
    return new Row[] {
      connection("acl|setuser", -3, OPERATOR, NO_KEYS)
          .since("6.0.0", "Creates or edits a user on all nodes.")
          .noTips()
          .syntax("<user> [<rule> ...]")
          .secrets(Secrets.AFTER_SUBCOMMAND),
      connection("acl|deluser", -3, OPERATOR, NO_KEYS)
          .since("6.0.0", "Deletes users and disconnects them.")
          .noTips()
          .syntax("<user> [<user> ...]"),
      local("acl|getuser", 3, OPERATOR)
          .since("6.0.0", "Describes a user.")
          .noTips()
          .syntax("<user>"),
      local("acl|list", 2, OPERATOR).since("6.0.0", "Returns every user's rules.").noTips(),
      local("acl|users", 2, OPERATOR).since("6.0.0", "Returns the user names.").noTips(),
      local("acl|whoami", 2, ANY_TIME.and(NOSCRIPT))
          .since("6.0.0", "Returns the connection's user.")
          .noTips(),
      local("acl|cat", -2, ANY_TIME.and(NOSCRIPT))
          .since("6.0.0", "Lists categories or their commands.")
          .noTips()
          .syntax("[<category>]"),
      local("acl|genpass", -2, ANY_TIME.and(NOSCRIPT))
          .since("6.0.0", "Returns a random password.")
          .noTips()
          .syntax("[<bits>]"),
      local("acl|log", -2, OPERATOR)
          .since("6.0.0", "Returns or clears this node's denials.")
          .noTips()
          .syntax("[<count> | RESET]"),
      local("acl|dryrun", -4, OPERATOR)
          .since("7.0.0", "Checks a call without running it.")
          .noTips()
          .syntax("<user> <command> [<arg> ...]")
          .secrets(Secrets.AFTER_FIRST_ARGUMENT),
      local("acl|save", 2, OPERATOR)
          .since("6.0.0", "Waits until the nodes have stored the users.")
          .noTips(),
      connection("acl|load", 2, OPERATOR, NO_KEYS)
          .since("6.0.0", "Fails, since there is no ACL file.")
          .noTips(),
      local("acl|help", 2, ANY_TIME).since("6.0.0", "Lists the subcommands.").noTips()
    };
  }

  private static Reply time(SegmentView view, List<byte[]> arguments) {
    return Reply.array(
        new Reply.Bulk(Integers.format(view.nowMillis() / 1_000)),
        new Reply.Bulk(Integers.format(view.nowMillis() % 1_000 * 1_000)));
  }
}
