package io.starling.node.command;

import static io.starling.node.command.CommandFlag.DENYOOM;
import static io.starling.node.command.CommandFlag.FAST;
import static io.starling.node.command.CommandFlag.READONLY;
import static io.starling.node.command.CommandFlag.WRITE;
import static io.starling.node.command.KeyRange.ALL;
import static io.starling.node.command.KeyRange.NONE;
import static io.starling.node.command.KeyRange.ONE;
import static io.starling.node.command.KeyRange.PAIRS;

import io.starling.node.command.Command.Description;
import io.starling.node.command.ExecutionScope.ByConnection;
import io.starling.node.command.ExecutionScope.ByEverySegment;
import io.starling.node.command.ExecutionScope.BySegment;
import io.starling.node.command.ExecutionScope.Split;
import io.starling.node.command.reply.Reply;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All commands, a row each: what a client can say, and where it is evaluated. A good place to start
 * a tour of this package. Commands that concern the connection and not its keys are the rows of
 * {@link ConnectionCommands}.
 *
 * <p>Thread rule: immutable, any thread.
 */
public final class CommandTable {
  /** The internal command behind INFO keyspace. Release 8ebb6821 answers it with ERR. */
  public static final String SEGMENT_STATS = "segment.stats";

  private static final Set<CommandFlag> READ = flags(READONLY);
  private static final Set<CommandFlag> READ_FAST = flags(READONLY, FAST);
  private static final Set<CommandFlag> EDIT = flags(WRITE);
  private static final Set<CommandFlag> EDIT_FAST = flags(WRITE, FAST);
  private static final Set<CommandFlag> GROW = flags(WRITE, DENYOOM);
  private static final Set<CommandFlag> GROW_FAST = flags(WRITE, DENYOOM, FAST);

  private static final ExecutionScope EVERY_SEGMENT = new ByEverySegment();

  private static final List<Command> STRINGS =
      List.of(
          string("get", 2, READ_FAST, ONE, StringReads::get).since("1.0.0", "Returns a value."),
          string("set", -3, GROW, ONE, StringWrites::set).since("1.0.0", "Sets a value."),
          string("getex", -2, EDIT_FAST, ONE, StringWrites::getex)
              .since("6.2.0", "Returns a value and changes its expiry."),
          string("getdel", 2, EDIT_FAST, ONE, StringWrites::getdel)
              .since("6.2.0", "Returns a value and deletes its key."),
          string("getset", 3, GROW_FAST, ONE, StringWrites::getset)
              .since("1.0.0", "Sets a value and returns the old one."),
          string("mget", -2, READ_FAST, ALL, split(StringReads::mget, Split.IN_ORDER))
              .since("1.0.0", "Returns several values."),
          string("mset", -3, GROW, PAIRS, split(Batches::mset, Split.ALL_OK))
              .since("1.0.1", "Sets several values, atomically within each segment."),
          string("msetnx", -3, GROW, PAIRS, Batches::msetnx)
              .since("1.0.1", "Sets several values if none of the keys exists."),
          string("setnx", 3, GROW_FAST, ONE, StringWrites::setnx)
              .since("1.0.0", "Sets a value if the key does not exist."),
          string("setex", 4, GROW, ONE, StringWrites::setex)
              .since("2.0.0", "Sets a value with a time to live in seconds."),
          string("psetex", 4, GROW, ONE, StringWrites::psetex)
              .since("2.6.0", "Sets a value with a time to live in milliseconds."),
          string("append", 3, GROW_FAST, ONE, Ranges::append).since("2.0.0", "Appends to a value."),
          string("strlen", 2, READ_FAST, ONE, StringReads::strlen)
              .since("2.2.0", "Returns the length of a value."),
          string("getrange", 4, READ, ONE, Ranges::getrange)
              .since("2.4.0", "Returns a part of a value."),
          string("substr", 4, READ, ONE, Ranges::getrange)
              .since("1.0.0", "Returns a part of a value; the old name of GETRANGE."),
          string("setrange", 4, GROW, ONE, Ranges::setrange)
              .since("2.2.0", "Overwrites a part of a value."),
          string("incr", 2, GROW_FAST, ONE, Counters::incr)
              .since("1.0.0", "Increments an integer by one."),
          string("decr", 2, GROW_FAST, ONE, Counters::decr)
              .since("1.0.0", "Decrements an integer by one."),
          string("incrby", 3, GROW_FAST, ONE, Counters::incrby)
              .since("1.0.0", "Increments an integer by an amount."),
          string("decrby", 3, GROW_FAST, ONE, Counters::decrby)
              .since("1.0.0", "Decrements an integer by an amount."),
          string("incrbyfloat", 3, GROW_FAST, ONE, Counters::incrbyfloat)
              .since("2.6.0", "Increments a floating-point number."));

  private static final List<Command> KEYS =
      List.of(
          generic("del", -2, EDIT, ALL, split(Keyspace::del, Split.SUM))
              .since("1.0.0", "Deletes keys."),
          generic("unlink", -2, EDIT_FAST, ALL, split(Keyspace::del, Split.SUM))
              .since("4.0.0", "Deletes keys; same as DEL."),
          generic("exists", -2, READ_FAST, ALL, split(Keyspace::exists, Split.SUM))
              .since("1.0.0", "Counts the keys that exist."),
          generic("touch", -2, READ_FAST, ALL, split(Keyspace::exists, Split.SUM))
              .since("3.2.1", "Marks keys as accessed and counts those that exist."),
          generic("type", 2, READ_FAST, ONE, Keyspace::type)
              .since("1.0.0", "Returns the type of a value."),
          generic("expire", -3, EDIT_FAST, ONE, Expiry::expire)
              .since("1.0.0", "Sets a key's time to live in seconds."),
          generic("pexpire", -3, EDIT_FAST, ONE, Expiry::pexpire)
              .since("2.6.0", "Sets a key's time to live in milliseconds."),
          generic("expireat", -3, EDIT_FAST, ONE, Expiry::expireat)
              .since("1.2.0", "Sets a key's expiry as Unix time in seconds."),
          generic("pexpireat", -3, EDIT_FAST, ONE, Expiry::pexpireat)
              .since("2.6.0", "Sets a key's expiry as Unix time in milliseconds."),
          generic("persist", 2, EDIT_FAST, ONE, Expiry::persist)
              .since("2.2.0", "Removes a key's expiry."),
          generic("ttl", 2, READ_FAST, ONE, Lifetimes::ttl)
              .since("1.0.0", "Returns the time to live in seconds."),
          generic("pttl", 2, READ_FAST, ONE, Lifetimes::pttl)
              .since("2.6.0", "Returns the time to live in milliseconds."),
          generic("expiretime", 2, READ_FAST, ONE, Lifetimes::expiretime)
              .since("7.0.0", "Returns the expiry as Unix time in seconds."),
          generic("pexpiretime", 2, READ_FAST, ONE, Lifetimes::pexpiretime)
              .since("7.0.0", "Returns the expiry as Unix time in milliseconds."));

  private static final List<Command> SIZES =
      List.of(
          server("memory", -2, Collections.emptySet(), NONE, new ByConnection())
              .since("4.0.0", "Memory usage commands.")
              .with(
                  List.of(
                      server(
                              "memory|usage",
                              -3,
                              READ,
                              new KeyRange(2, 2, 1),
                              split(MemoryUsage::usage, Split.REFUSED))
                          .since("4.0.0", "Returns an entry's size in bytes."))));

  private static final List<Command> WHOLE_CLUSTER =
      List.of(
          generic("scan", -2, READ, NONE, EVERY_SEGMENT)
              .since("2.8.0", "Iterates over all keys with a cursor."),
          generic("keys", 2, READ, NONE, EVERY_SEGMENT)
              .since("1.0.0", "Returns all keys that match a pattern."),
          generic("randomkey", 1, READ, NONE, EVERY_SEGMENT)
              .since("1.0.0", "Returns a random key."),
          server("dbsize", 1, READ_FAST, NONE, EVERY_SEGMENT).since("1.0.0", "Counts all keys."),
          server("flushall", -1, EDIT, NONE, EVERY_SEGMENT).since("1.0.0", "Deletes all keys."),
          server("flushdb", -1, EDIT, NONE, EVERY_SEGMENT).since("1.0.0", "Deletes all keys."));

  /** What is asked of one segment on behalf of a command for the whole cluster. */
  private static final List<Command> INTERNAL =
      List.of(
          internal("segment.scan", -2, READ, WholeSegment::scan)
              .since("", "Returns a page of keys and the next cursor."),
          internal("segment.keys-in-slot", 3, READ, WholeSegment::keysInSlot)
              .since("", "Returns a page of a slot's keys and the next cursor."),
          internal("segment.count-in-slot", 3, READ, WholeSegment::countInSlot)
              .since("", "Counts a page of a slot's keys and returns the next cursor."),
          internal("segment.random", 2, READ, WholeSegment::random)
              .since("", "Returns a key near a scan position."),
          internal("segment.count", 1, READ_FAST, WholeSegment::count)
              .since("", "Counts the segment's keys."),
          internal(SEGMENT_STATS, 1, READ_FAST, WholeSegment::stats)
              .since("", "Counts the segment's keys and expiries."),
          internal("segment.flush", 1, EDIT, WholeSegment::flush)
              .since("", "Deletes the segment's keys."));

  private static final List<Command> FOR_CLIENTS =
      numbered(Stream.of(STRINGS, KEYS, SIZES, WHOLE_CLUSTER, ConnectionCommands.ROWS));

  private static final List<Command> BY_ID =
      FOR_CLIENTS.stream()
          .flatMap(row -> Stream.concat(Stream.of(row), row.subcommands().stream()))
          .toList();
  private static final List<Command> FOR_SEGMENTS =
      Stream.of(FOR_CLIENTS.subList(0, STRINGS.size() + KEYS.size() + SIZES.size()), INTERNAL)
          .flatMap(List::stream)
          .toList();

  private static final CommandIndex BY_CLIENT_NAME = new CommandIndex(FOR_CLIENTS);
  private static final CommandIndex BY_SEGMENT_NAME = new CommandIndex(FOR_SEGMENTS);

  private CommandTable() {}

  /** Every command that a client may send, in the order of the tour. */
  public static List<Command> all() {
    return FOR_CLIENTS;
  }

  /** The same commands and their subcommands, indexed by {@link Command#id}. */
  public static List<Command> byId() {
    return BY_ID;
  }

  /**
   * The command that a client means by a name in any case; null if there is none. Never finds an
   * internal command.
   */
  public static @Nullable Command find(byte[] name) {
    return BY_CLIENT_NAME.find(name);
  }

  /**
   * The command that a segment is asked to evaluate, an internal one perhaps; null if there is
   * none.
   *
   * @param arguments the command's name first, and then that of its subcommand
   */
  public static @Nullable Command forSegment(List<byte[]> arguments) {
    Command command = arguments.isEmpty() ? null : BY_SEGMENT_NAME.find(arguments.get(0));
    if (command == null || !command.isContainer()) {
      return command;
    }
    return arguments.size() > 1 ? command.subcommand(arguments.get(1)) : null;
  }

  /**
   * Evaluates, at the primary, a command whose keys all lie in the view's segment, or an internal
   * one. Never throws because of what a client sent.
   *
   * @param arguments the command's name first, in any case
   */
  public static Reply evaluate(SegmentView view, List<byte[]> arguments) {
    return evaluate(forSegment(arguments), view, arguments);
  }

  /** The same, with what {@link #forSegment} has found. */
  public static Reply evaluate(
      @Nullable Command command, SegmentView view, List<byte[]> arguments) {
    if (command != null && command.scope() instanceof BySegment bySegment) {
      return command.evaluate(bySegment, view, arguments);
    }
    return CommandErrors.unknownCommand(arguments);
  }

  private static List<Command> numbered(Stream<List<Command>> groups) {
    AtomicInteger ids = new AtomicInteger();
    return groups.flatMap(List::stream).map(row -> row.numbered(ids::getAndIncrement)).toList();
  }

  private static Command string(
      String name, int arity, Set<CommandFlag> flags, KeyRange keys, SegmentCommand evaluator) {
    return row("string", name, arity, flags, keys, split(evaluator, Split.REFUSED));
  }

  private static Command string(
      String name, int arity, Set<CommandFlag> flags, KeyRange keys, ExecutionScope scope) {
    return row("string", name, arity, flags, keys, scope);
  }

  private static Command generic(
      String name, int arity, Set<CommandFlag> flags, KeyRange keys, SegmentCommand evaluator) {
    return row("generic", name, arity, flags, keys, split(evaluator, Split.REFUSED));
  }

  private static Command generic(
      String name, int arity, Set<CommandFlag> flags, KeyRange keys, ExecutionScope scope) {
    return row("generic", name, arity, flags, keys, scope);
  }

  private static Command server(
      String name, int arity, Set<CommandFlag> flags, KeyRange keys, ExecutionScope scope) {
    return row("server", name, arity, flags, keys, scope);
  }

  private static Command internal(
      String name, int arity, Set<CommandFlag> flags, SegmentCommand evaluator) {
    return row("internal", name, arity, flags, NONE, split(evaluator, Split.REFUSED));
  }

  private static ExecutionScope split(SegmentCommand evaluator, Split split) {
    return new BySegment(evaluator, split);
  }

  private static Command row(
      String group,
      String name,
      int arity,
      Set<CommandFlag> flags,
      KeyRange keys,
      ExecutionScope scope) {
    Description undescribed = new Description(group, "", "");
    return new Command(name, arity, flags, keys, scope, undescribed, List.of(), -1);
  }

  private static Set<CommandFlag> flags(CommandFlag first, CommandFlag... rest) {
    return Collections.unmodifiableSet(EnumSet.of(first, rest));
  }
}
