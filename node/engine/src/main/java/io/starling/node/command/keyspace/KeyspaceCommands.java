package io.starling.node.command.keyspace;

import static io.starling.node.command.CommandGroup.EDIT;
import static io.starling.node.command.CommandGroup.EDIT_FAST;
import static io.starling.node.command.CommandGroup.READ;
import static io.starling.node.command.CommandGroup.READ_FAST;
import static io.starling.node.command.CommandGroup.internal;
import static io.starling.node.command.CommandGroup.split;
import static io.starling.node.command.KeyRange.ALL;
import static io.starling.node.command.KeyRange.NONE;
import static io.starling.node.command.KeyRange.ONE;

import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.CommandGroup;
import io.starling.node.command.ExecutionScope;
import io.starling.node.command.ExecutionScope.ByConnection;
import io.starling.node.command.ExecutionScope.ByEverySegment;
import io.starling.node.command.ExecutionScope.Split;
import io.starling.node.command.KeyRange;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** The rows of the command table for keys of any type and for databases. */
public final class KeyspaceCommands {
  /** The internal command behind INFO keyspace. Release 8ebb6821 answers it with ERR. */
  public static final String SEGMENT_STATS = "segment.stats";

  public static final String SEGMENT_SCAN = "segment.scan";
  public static final String SEGMENT_COUNT = "segment.count";

  private static final CommandGroup GENERIC = new CommandGroup("generic");
  private static final CommandGroup SERVER = new CommandGroup("server");
  private static final ExecutionScope EVERY_SEGMENT = new ByEverySegment();

  private static final List<Command> KEYS =
      List.of(
          GENERIC
              .row("del", -2, EDIT, ALL, split(Keyspace::del, Split.SUM))
              .since("1.0.0", "Deletes keys."),
          GENERIC
              .row("unlink", -2, EDIT_FAST, ALL, split(Keyspace::del, Split.SUM))
              .since("4.0.0", "Deletes keys; same as DEL."),
          GENERIC
              .row("exists", -2, READ_FAST, ALL, split(Keyspace::exists, Split.SUM))
              .since("1.0.0", "Counts the keys that exist."),
          GENERIC
              .row("touch", -2, READ_FAST, ALL, split(Keyspace::exists, Split.SUM))
              .since("3.2.1", "Marks keys as accessed and counts those that exist."),
          GENERIC
              .row("type", 2, READ_FAST, ONE, Keyspace::type)
              .since("1.0.0", "Returns the type of a value."),
          GENERIC
              .row("expire", -3, EDIT_FAST, ONE, Expiry::expire)
              .since("1.0.0", "Sets a key's time to live in seconds."),
          GENERIC
              .row("pexpire", -3, EDIT_FAST, ONE, Expiry::pexpire)
              .since("2.6.0", "Sets a key's time to live in milliseconds."),
          GENERIC
              .row("expireat", -3, EDIT_FAST, ONE, Expiry::expireat)
              .since("1.2.0", "Sets a key's expiry as Unix time in seconds."),
          GENERIC
              .row("pexpireat", -3, EDIT_FAST, ONE, Expiry::pexpireat)
              .since("2.6.0", "Sets a key's expiry as Unix time in milliseconds."),
          GENERIC
              .row("persist", 2, EDIT_FAST, ONE, Expiry::persist)
              .since("2.2.0", "Removes a key's expiry."),
          GENERIC
              .row("ttl", 2, READ_FAST, ONE, Lifetimes::ttl)
              .since("1.0.0", "Returns the time to live in seconds."),
          GENERIC
              .row("pttl", 2, READ_FAST, ONE, Lifetimes::pttl)
              .since("2.6.0", "Returns the time to live in milliseconds."),
          GENERIC
              .row("expiretime", 2, READ_FAST, ONE, Lifetimes::expiretime)
              .since("7.0.0", "Returns the expiry as Unix time in seconds."),
          GENERIC
              .row("pexpiretime", 2, READ_FAST, ONE, Lifetimes::pexpiretime)
              .since("7.0.0", "Returns the expiry as Unix time in milliseconds."));

  private static final List<Command> TRANSFERS =
      List.of(
          GENERIC
              .row("rename", 3, EDIT, KeyRange.TWO, Transfers::rename)
              .since("1.0.0", "Gives a value another key."),
          GENERIC
              .row("renamenx", 3, EDIT_FAST, KeyRange.TWO, Transfers::renamenx)
              .since("1.0.0", "Gives a value another key, unless that exists."),
          GENERIC
              .row("move", 3, EDIT_FAST, ONE, Transfers::move)
              .since("1.0.0", "Moves a key to another database."),
          GENERIC
              .row("copy", -3, CommandGroup.GROW, KeyRange.TWO, Transfers::copy)
              .since("6.2.0", "Copies a value to another key or database."));

  private static final KeyRange SECOND = new KeyRange(2, 2, 1);

  private static final List<Command> OBJECT =
      List.of(
          GENERIC
              .row("object|encoding", 3, READ, SECOND, Inspection::encoding)
              .since("2.2.3", "Tells whether a value is raw, packed or paged."),
          GENERIC
              .row("object|refcount", 3, READ, SECOND, Inspection::refcount)
              .since("2.2.3", "Counts the keys that hold a value, which is always 1."),
          GENERIC
              .row("object|idletime", 3, READ, SECOND, Inspection::idletime)
              .since("2.2.3", "Estimates the seconds since a key was used."),
          GENERIC
              .row("object|freq", 3, READ, SECOND, Inspection::freq)
              .since("4.0.0", "Estimates how often a key is used."),
          GENERIC
              .row(
                  "object|help",
                  2,
                  CommandGroup.flags(CommandFlag.LOADING, CommandFlag.STALE),
                  NONE,
                  new ByConnection())
              .since("6.2.0", "Lists the subcommands."));

  private static final List<Command> SIZES =
      List.of(
          GENERIC
              .row("object", -2, Collections.emptySet(), NONE, new ByConnection())
              .since("2.2.3", "Commands that inspect a value.")
              .with(OBJECT),
          SERVER
              .row("memory", -2, Collections.emptySet(), NONE, new ByConnection())
              .since("4.0.0", "Memory usage commands.")
              .with(
                  List.of(
                      SERVER
                          .row("memory|usage", -3, READ, SECOND, MemoryUsage::usage)
                          .since("4.0.0", "Returns a key's size in bytes."))));

  private static final List<Command> WHOLE_CLUSTER =
      List.of(
          GENERIC
              .row("scan", -2, READ, NONE, EVERY_SEGMENT)
              .since("2.8.0", "Iterates over all keys with a cursor."),
          GENERIC
              .row("keys", 2, READ, NONE, EVERY_SEGMENT)
              .since("1.0.0", "Returns all keys that match a pattern."),
          GENERIC
              .row("randomkey", 1, READ, NONE, EVERY_SEGMENT)
              .since("1.0.0", "Returns a random key."),
          SERVER
              .row("dbsize", 1, READ_FAST, NONE, EVERY_SEGMENT)
              .since("1.0.0", "Counts the keys of the selected database."),
          SERVER.row("flushall", -1, EDIT, NONE, EVERY_SEGMENT).since("1.0.0", "Deletes all keys."),
          SERVER
              .row("flushdb", -1, EDIT, NONE, EVERY_SEGMENT)
              .since("1.0.0", "Deletes the keys of the selected database."),
          SERVER
              .row("swapdb", 3, EDIT_FAST, NONE, EVERY_SEGMENT)
              .since("4.0.0", "Exchanges the keys of two databases."));

  /** What is asked of one segment on behalf of a command for the whole cluster. */
  public static final List<Command> INTERNAL =
      List.of(
          internal(SEGMENT_SCAN, -2, READ, WholeSegment::scan)
              .since("", "Returns a page of keys and the next cursor."),
          internal("segment.keys-in-slot", 3, READ, WholeSegment::keysInSlot)
              .since("", "Returns a page of a slot's keys and the next cursor."),
          internal("segment.count-in-slot", 3, READ, WholeSegment::countInSlot)
              .since("", "Counts a page of a slot's keys and returns the next cursor."),
          internal("segment.random", 2, READ, WholeSegment::random)
              .since("", "Returns a key near a scan position."),
          internal(SEGMENT_COUNT, 1, READ_FAST, WholeSegment::count)
              .since("", "Counts the segment's keys."),
          internal(SEGMENT_STATS, 1, READ_FAST, WholeSegment::stats)
              .since("", "Counts the segment's keys and expiries."),
          internal("segment.swapdb", 3, EDIT, Databases::swap)
              .since("", "Exchanges two databases in the segment."),
          internal("segment.flush", 1, EDIT, Databases::flushDatabase)
              .since("", "Deletes the segment's keys of one database."),
          internal("segment.flushall", 1, EDIT, Databases::flushAll)
              .since("", "Deletes the segment's keys."));

  public static final List<Command> ROWS =
      Stream.of(KEYS, TRANSFERS, SIZES, WHOLE_CLUSTER).flatMap(List::stream).toList();

  private KeyspaceCommands() {}
}
