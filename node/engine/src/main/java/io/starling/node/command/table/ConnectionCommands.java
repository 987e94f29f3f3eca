package io.starling.node.command.table;

import static io.starling.node.command.CommandFlag.ADMIN;
import static io.starling.node.command.CommandFlag.ALLOW_BUSY;
import static io.starling.node.command.CommandFlag.FAST;
import static io.starling.node.command.CommandFlag.LOADING;
import static io.starling.node.command.CommandFlag.NOSCRIPT;
import static io.starling.node.command.CommandFlag.NO_AUTH;
import static io.starling.node.command.CommandFlag.STALE;

import io.starling.node.command.Command;
import io.starling.node.command.Command.Description;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.ExecutionScope.ByConnection;
import io.starling.node.command.KeyRange;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The rows of the {@link CommandTable} that a connection evaluates by itself: they concern the
 * client, the node or the cluster, not an entry.
 */
final class ConnectionCommands {
  private static final Set<CommandFlag> PLAIN = Collections.emptySet();
  private static final Set<CommandFlag> QUICK = flags(FAST);
  private static final Set<CommandFlag> WAITING = flags(NOSCRIPT);
  private static final Set<CommandFlag> LOST = flags(STALE);
  private static final Set<CommandFlag> ALWAYS = flags(LOADING, STALE);
  private static final Set<CommandFlag> ALWAYS_QUICK = flags(LOADING, STALE, FAST);
  private static final Set<CommandFlag> ALWAYS_DIRECT = flags(NOSCRIPT, LOADING, STALE);
  private static final Set<CommandFlag> OPERATOR = flags(ADMIN, NOSCRIPT, LOADING, STALE);
  private static final Set<CommandFlag> ALWAYS_ADMIN = flags(ADMIN, LOADING, STALE);
  private static final Set<CommandFlag> GREETING =
      flags(NOSCRIPT, LOADING, STALE, FAST, NO_AUTH, ALLOW_BUSY);

  private static final List<Command> OF_CLIENT =
      List.of(
          connection("client|id", 2, ALWAYS_DIRECT, "5.0.0", "Returns the connection's ID."),
          connection("client|getname", 2, ALWAYS_DIRECT, "2.6.9", "Returns the connection's name."),
          connection("client|setname", 3, ALWAYS_DIRECT, "2.6.9", "Names the connection."),
          connection(
              "client|setinfo", 4, ALWAYS_DIRECT, "7.2.0", "Sets the library name or version."),
          connection("client|info", 2, ALWAYS_DIRECT, "6.2.0", "Describes this connection."),
          connection("client|list", -2, OPERATOR, "2.4.0", "Describes open connections."),
          connection("client|kill", -3, OPERATOR, "2.4.0", "Closes connections."),
          connection("client|unblock", -3, OPERATOR, "5.0.0", "Ends a client's blocking command."),
          connection("client|reply", 3, ALWAYS_DIRECT, "3.2.0", "Turns replies on or off."),
          connection("client|no-evict", 3, OPERATOR, "7.0.0", "Accepted but has no effect."),
          connection("client|no-touch", 3, ALWAYS_DIRECT, "7.2.0", "Accepted but has no effect."),
          connection(
              "client|levels",
              -2,
              ALWAYS_DIRECT,
              "7.0.0",
              "Gets or sets the write and read consistency levels."),
          connection(
              "client|ordering",
              -2,
              ALWAYS_DIRECT,
              "7.0.0",
              "Gets or sets how strictly the connection's commands are ordered."));

  private static final List<Command> OF_COMMAND =
      List.of(
          server("command|count", 2, ALWAYS, "2.8.13", "Counts the commands."),
          server("command|docs", -2, ALWAYS, "7.0.0", "Returns documentation of commands."),
          server("command|info", -2, ALWAYS, "2.8.13", "Describes some or all commands."),
          server("command|list", -2, ALWAYS, "7.0.0", "Returns the names of commands."),
          server("command|getkeys", -4, ALWAYS, "2.8.13", "Finds the keys of a command."),
          server("command|getkeysandflags", -4, ALWAYS, "7.0.0", "Finds keys and their use."),
          server("command|help", 2, ALWAYS, "5.0.0", "Lists the subcommands."));

  private static final List<Command> OF_CONFIG =
      List.of(
          server("config|get", -3, OPERATOR, "2.0.0", "Returns settings by pattern."),
          server("config|set", -4, OPERATOR, "2.0.0", "Changes settings of this node."),
          server("config|resetstat", 2, OPERATOR, "2.0.0", "Resets the INFO counters."));

  private static final List<Command> OF_SLOWLOG =
      List.of(
          server("slowlog|get", -2, ALWAYS_ADMIN, "2.2.12", "Returns the latest slow commands."),
          server("slowlog|len", 2, ALWAYS_ADMIN, "2.2.12", "Counts the slow log's entries."),
          server("slowlog|reset", 2, ALWAYS_ADMIN, "2.2.12", "Empties the slow log."),
          server("slowlog|help", 2, ALWAYS, "6.2.0", "Lists the subcommands."));

  private static final List<Command> OF_LATENCY =
      List.of(
          server("latency|latest", 2, OPERATOR, "2.8.13", "Returns each event's latest spike."),
          server("latency|history", 3, OPERATOR, "2.8.13", "Returns the spikes of an event."),
          server("latency|reset", -2, OPERATOR, "2.8.13", "Discards recorded spikes."),
          server("latency|histogram", -2, OPERATOR, "7.0.0", "Returns latencies by command."),
          server("latency|doctor", 2, OPERATOR, "2.8.13", "Summarises the spikes as text."),
          server("latency|graph", 3, OPERATOR, "2.8.13", "Draws the spikes of an event."),
          server("latency|help", 2, ALWAYS, "2.8.13", "Lists the subcommands."));

  private static final List<Command> OF_CLUSTER =
      List.of(
          cluster("cluster|info", 2, LOST, "3.0.0", "Reports the cluster state."),
          cluster("cluster|nodes", 2, LOST, "3.0.0", "Lists the nodes and their slots, as text."),
          cluster("cluster|slots", 2, LOST, "3.0.0", "Maps slot ranges to nodes."),
          cluster("cluster|shards", 2, LOST, "7.0.0", "Groups nodes by the slots they serve."),
          cluster("cluster|myid", 2, LOST, "3.0.0", "Returns this node's id."),
          cluster("cluster|keyslot", 3, LOST, "3.0.0", "Returns the hash slot of a key."),
          cluster("cluster|countkeysinslot", 3, LOST, "3.0.0", "Counts the keys in a slot."),
          cluster("cluster|getkeysinslot", 4, LOST, "3.0.0", "Returns keys in a slot."));

  private static final List<Command> OF_ACL =
      List.of(
          server("acl|setuser", -3, OPERATOR, "6.0.0", "Creates or edits a user on all nodes."),
          server("acl|deluser", -3, OPERATOR, "6.0.0", "Deletes users and disconnects them."),
          server("acl|getuser", 3, OPERATOR, "6.0.0", "Describes a user."),
          server("acl|list", 2, OPERATOR, "6.0.0", "Returns every user's rules."),
          server("acl|users", 2, OPERATOR, "6.0.0", "Returns the user names."),
          server("acl|whoami", 2, ALWAYS_DIRECT, "6.0.0", "Returns the connection's user."),
          server("acl|cat", -2, ALWAYS_DIRECT, "6.0.0", "Lists categories or their commands."),
          server("acl|genpass", -2, ALWAYS_DIRECT, "6.0.0", "Returns a random password."),
          server("acl|log", -2, OPERATOR, "6.0.0", "Returns or clears this node's denials."),
          server("acl|dryrun", -4, OPERATOR, "7.0.0", "Checks a call without running it."),
          server("acl|save", 2, OPERATOR, "6.0.0", "Waits until the nodes have stored the users."),
          server("acl|load", 2, OPERATOR, "6.0.0", "Fails, since there is no ACL file."),
          server("acl|help", 2, ALWAYS, "6.0.0", "Lists the subcommands."));

  static final List<Command> ROWS =
      List.of(
          connection("ping", -1, QUICK, "1.0.0", "Returns PONG or the given message."),
          connection("echo", 2, ALWAYS_QUICK, "1.0.0", "Returns the given message."),
          connection("auth", -2, GREETING, "1.0.0", "Authenticates the connection."),
          connection("hello", -1, GREETING, "6.0.0", "Negotiates the protocol version."),
          connection("select", 2, ALWAYS_QUICK, "1.0.0", "Selects a database."),
          connection("quit", -1, GREETING, "1.0.0", "Closes the connection."),
          connection("reset", 1, GREETING, "6.2.0", "Resets the connection's state."),
          connection("client", -2, PLAIN, "2.4.0", "Client connection commands.").with(OF_CLIENT),
          server("command", -1, ALWAYS, "2.8.13", "Describes all commands.").with(OF_COMMAND),
          server("info", -1, ALWAYS, "1.0.0", "Returns this node's statistics."),
          server("config", -2, PLAIN, "2.0.0", "Configuration commands.").with(OF_CONFIG),
          server("slowlog", -2, PLAIN, "2.2.12", "Slow log commands.").with(OF_SLOWLOG),
          server("latency", -2, PLAIN, "2.8.13", "Latency monitor commands.").with(OF_LATENCY),
          server("acl", -2, PLAIN, "6.0.0", "Access control commands.").with(OF_ACL),
          server("monitor", 1, OPERATOR, "1.0.0", "Streams the commands of this node's clients."),
          server("role", 1, flags(NOSCRIPT, LOADING, STALE, FAST), "2.8.12", "Returns the role."),
          server("time", 1, ALWAYS_QUICK, "2.6.0", "Returns this node's wall-clock time."),
          generic("wait", 3, WAITING, "3.0.0", "Returns how many replicas hold earlier writes."),
          cluster("cluster", -2, PLAIN, "3.0.0", "Cluster commands.").with(OF_CLUSTER),
          cluster("readonly", 1, ALWAYS_QUICK, "3.0.0", "Allows reads from any replica."),
          cluster("readwrite", 1, ALWAYS_QUICK, "3.0.0", "Restricts reads to primaries."),
          cluster("asking", 1, QUICK, "3.0.0", "Precedes a command redirected by ASK."));

  private ConnectionCommands() {}

  private static Command connection(
      String name, int arity, Set<CommandFlag> flags, String since, String summary) {
    return row(name, arity, flags, new Description("connection", since, summary));
  }

  private static Command server(
      String name, int arity, Set<CommandFlag> flags, String since, String summary) {
    return row(name, arity, flags, new Description("server", since, summary));
  }

  private static Command cluster(
      String name, int arity, Set<CommandFlag> flags, String since, String summary) {
    return row(name, arity, flags, new Description("cluster", since, summary));
  }

  private static Command generic(
      String name, int arity, Set<CommandFlag> flags, String since, String summary) {
    return row(name, arity, flags, new Description("generic", since, summary));
  }

  private static Command row(
      String name, int arity, Set<CommandFlag> flags, Description description) {
    return new Command(
        name, arity, flags, KeyRange.NONE, new ByConnection(), description, List.of(), -1);
  }

  private static Set<CommandFlag> flags(CommandFlag first, CommandFlag... rest) {
    return Collections.unmodifiableSet(EnumSet.of(first, rest));
  }
}
