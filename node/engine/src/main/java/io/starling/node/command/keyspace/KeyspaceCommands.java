package io.starling.node.command.keyspace;

import static io.starling.node.command.CommandFlags.ANY_TIME;
import static io.starling.node.command.CommandFlags.EDIT_FAST;
import static io.starling.node.command.CommandFlags.EDIT_SLOW;
import static io.starling.node.command.CommandFlags.GROW_SLOW;
import static io.starling.node.command.CommandFlags.READ_FAST;
import static io.starling.node.command.CommandFlags.READ_SLOW;
import static io.starling.node.command.Row.container;
import static io.starling.node.command.Row.internal;
import static io.starling.node.command.Row.local;
import static io.starling.node.command.Row.row;
import static io.starling.node.command.Row.sweep;
import static io.starling.node.command.spec.AclCategory.DANGEROUS;
import static io.starling.node.command.spec.AclCategory.KEYSPACE;
import static io.starling.node.command.spec.KeyUsage.CREATE;
import static io.starling.node.command.spec.KeyUsage.INSPECT;
import static io.starling.node.command.spec.KeyUsage.OVERWRITE;
import static io.starling.node.command.spec.KeyUsage.READ;
import static io.starling.node.command.spec.KeyUsage.READ_AND_UPDATE;
import static io.starling.node.command.spec.KeyUsage.REMOVE;
import static io.starling.node.command.spec.KeyUsage.TAKE;
import static io.starling.node.command.spec.KeyUsage.UPDATE;
import static io.starling.node.command.spec.Keys.allKeys;
import static io.starling.node.command.spec.Keys.key;
import static io.starling.node.command.spec.Keys.keyAt;
import static io.starling.node.command.spec.Keys.twoKeys;
import static io.starling.node.command.spec.ReplyExtent.SMALL;
import static io.starling.node.command.spec.Tip.ALL_SUCCEEDED;
import static io.starling.node.command.spec.Tip.NO_TIPS;
import static io.starling.node.command.spec.Tip.ORDER_VARIES;
import static io.starling.node.command.spec.Tip.OUTPUT_VARIES;
import static io.starling.node.command.spec.Tip.SPECIAL_REQUEST;
import static io.starling.node.command.spec.Tip.SUM_OF_REPLIES;
import static io.starling.node.command.spec.Tip.TO_ALL_SHARDS;
import static io.starling.node.command.spec.Trait.BOUNDED_BY_SIZE;
import static io.starling.node.command.spec.Trait.LEVEL_ONE;
import static io.starling.node.command.spec.Trait.STATISTICS;
import static io.starling.node.command.spec.Trait.UNMETERED;

import io.starling.node.command.Command;
import io.starling.node.command.CommandFlags;
import io.starling.node.command.CommandGroup;
import io.starling.node.command.ExecutionScope.Split;
import io.starling.node.command.ExecutionScope.Sweep;
import io.starling.node.command.Misrouted;
import io.starling.node.command.Row;
import io.starling.node.command.spec.HitRule;
import io.starling.node.command.spec.Tip;
import io.starling.node.command.spec.Trait;
import io.starling.node.command.spec.WriteKind;
import java.util.List;
import java.util.stream.Stream;

/** The rows of the command table for keys of any type and for databases. */
public final class KeyspaceCommands {
  /** The internal command behind INFO keyspace. Release 8ebb6821 answers it with ERR. */
  public static final String SEGMENT_STATS = "segment.stats";

  public static final String SEGMENT_SCAN = "segment.scan";
  public static final String SEGMENT_COUNT = "segment.count";

  private static final List<Command> ON_KEYS =
      CommandGroup.GENERIC.of(
          row("del", -2, EDIT_SLOW, allKeys(REMOVE), Keyspace::del)
              .since("1.0.0", "Deletes keys.")
              .reply(SMALL, NO_TIPS)
              .writeKind(WriteKind.RELEASE)
              .shortcut(Keyspace::delOne)
              .split(Split.SUM)
              .acl(KEYSPACE)
              .traits(LEVEL_ONE, BOUNDED_BY_SIZE)
              .syntax("<key> ..."),
          row("unlink", -2, EDIT_FAST, allKeys(REMOVE), Keyspace::del)
              .since("4.0.0", "Deletes keys; same as DEL.")
              .reply(SMALL, NO_TIPS)
              .writeKind(WriteKind.RELEASE)
              .shortcut(Keyspace::delOne)
              .split(Split.SUM)
              .acl(KEYSPACE)
              .traits(LEVEL_ONE, BOUNDED_BY_SIZE)
              .syntax("<key> ..."),
          row("exists", -2, READ_FAST, allKeys(INSPECT), Keyspace::exists)
              .since("1.0.0", "Counts the keys that exist.")
              .reply(SMALL, NO_TIPS)
              .shortcut(Keyspace::existsOne)
              .split(Split.SUM)
              .acl(KEYSPACE)
              .hits(HitRule.COUNT)
              .traits(LEVEL_ONE, BOUNDED_BY_SIZE)
              .syntax("<key> ..."),
          row("touch", -2, READ_FAST, allKeys(INSPECT), Keyspace::touch)
              .since("3.2.1", "Marks keys as accessed and counts those that exist.")
              .reply(SMALL, NO_TIPS)
              .split(Split.SUM)
              .acl(KEYSPACE)
              .hits(HitRule.COUNT)
              .traits(LEVEL_ONE, BOUNDED_BY_SIZE)
              .syntax("<key> ..."),
          row("type", 2, READ_FAST, key(INSPECT), Keyspace::type)
              .since("1.0.0", "Returns the type of a value.")
              .reply(SMALL, NO_TIPS)
              .acl(KEYSPACE)
              .hits(HitRule.TYPE)
              .traits(LEVEL_ONE)
              .syntax("<key>"),
          row("expire", -3, EDIT_FAST, key(UPDATE), Expiry::expire)
              .since("1.0.0", "Sets a key's time to live in seconds.")
              .reply(SMALL, NO_TIPS)
              .acl(KEYSPACE)
              .traits(LEVEL_ONE)
              .syntax("<key> <seconds:int> [NX|XX|GT|LT]"),
          row("pexpire", -3, EDIT_FAST, key(UPDATE), Expiry::pexpire)
              .since("2.6.0", "Sets a key's time to live in milliseconds.")
              .reply(SMALL, NO_TIPS)
              .acl(KEYSPACE)
              .traits(LEVEL_ONE)
              .syntax("<key> <milliseconds:int> [NX|XX|GT|LT]"),
          row("expireat", -3, EDIT_FAST, key(UPDATE), Expiry::expireat)
              .since("1.2.0", "Sets a key's expiry as Unix time in seconds.")
              .reply(SMALL, NO_TIPS)
              .acl(KEYSPACE)
              .traits(LEVEL_ONE)
              .syntax("<key> <unix-time-seconds:int> [NX|XX|GT|LT]"),
          row("pexpireat", -3, EDIT_FAST, key(UPDATE), Expiry::pexpireat)
              .since("2.6.0", "Sets a key's expiry as Unix time in milliseconds.")
              .reply(SMALL, NO_TIPS)
              .acl(KEYSPACE)
              .traits(LEVEL_ONE)
              .syntax("<key> <unix-time-milliseconds:int> [NX|XX|GT|LT]"),
          row("persist", 2, EDIT_FAST, key(UPDATE), Expiry::persist)
              .since("2.2.0", "Removes a key's expiry.")
              .reply(SMALL, NO_TIPS)
              .acl(KEYSPACE)
              .traits(LEVEL_ONE)
              .syntax("<key>"),
          row("ttl", 2, READ_FAST, key(READ), Lifetimes::ttl)
              .since("1.0.0", "Returns the time to live in seconds.")
              .reply(SMALL, OUTPUT_VARIES)
              .acl(KEYSPACE)
              .hits(HitRule.TTL)
              .traits(LEVEL_ONE)
              .syntax("<key>"),
          row("pttl", 2, READ_FAST, key(READ), Lifetimes::pttl)
              .since("2.6.0", "Returns the time to live in milliseconds.")
              .reply(SMALL, OUTPUT_VARIES)
              .acl(KEYSPACE)
              .hits(HitRule.TTL)
              .traits(LEVEL_ONE)
              .syntax("<key>"),
          row("expiretime", 2, READ_FAST, key(READ), Lifetimes::expiretime)
              .since("7.0.0", "Returns the expiry as Unix time in seconds.")
              .reply(SMALL, NO_TIPS)
              .acl(KEYSPACE)
              .hits(HitRule.TTL)
              .traits(LEVEL_ONE)
              .syntax("<key>"),
          row("pexpiretime", 2, READ_FAST, key(READ), Lifetimes::pexpiretime)
              .since("7.0.0", "Returns the expiry as Unix time in milliseconds.")
              .reply(SMALL, NO_TIPS)
              .acl(KEYSPACE)
              .hits(HitRule.TTL)
              .traits(LEVEL_ONE)
              .syntax("<key>"),
          row("rename", 3, EDIT_SLOW, twoKeys(TAKE, OVERWRITE), Transfers::rename)
              .since("1.0.0", "Gives a value another key.")
              .reply(SMALL, NO_TIPS)
              .writeKind(WriteKind.RELEASE)
              .acl(KEYSPACE)
              .syntax("<key> <newkey:key>"),
          row("renamenx", 3, EDIT_FAST, twoKeys(TAKE, CREATE), Transfers::renamenx)
              .since("1.0.0", "Gives a value another key, unless that exists.")
              .reply(SMALL, NO_TIPS)
              .writeKind(WriteKind.RELEASE)
              .acl(KEYSPACE)
              .syntax("<key> <newkey:key>"),
          row("move", 3, EDIT_FAST, key(READ_AND_UPDATE), Transfers::move)
              .since("1.0.0", "Moves a key to another database.")
              .reply(SMALL, NO_TIPS)
              .writeKind(WriteKind.RELEASE)
              .acl(KEYSPACE)
              .onClusterPort(arguments -> "MOVE is not allowed in cluster mode")
              .syntax("<key> <db:int>"),
          row("copy", -3, GROW_SLOW, twoKeys(READ, OVERWRITE), Transfers::copy)
              .since("6.2.0", "Copies a value to another key or database.")
              .reply(SMALL, NO_TIPS)
              .acl(KEYSPACE)
              .onClusterPort(Transfers::refusalInCluster)
              .syntax("<source:key> <destination:key> [DB <destination-db:int>] [REPLACE]"),
          container("object", objectSubcommands())
              .since("2.2.3", "Commands that inspect a value.")
              .acl(KEYSPACE));

  private static final List<Command> ON_SIZES =
      CommandGroup.SERVER.of(
          container("memory", memorySubcommands())
              .since("4.0.0", "Memory usage commands.")
              .aclFromFlags());

  private static final List<Command> SEARCHES =
      CommandGroup.GENERIC.of(
          sweep("scan", -2, READ_SLOW, Sweep.SCAN, WholeSegment::scan)
              .since("2.8.0", "Iterates over all keys with a cursor.")
              .tips(OUTPUT_VARIES, SPECIAL_REQUEST)
              .acl(KEYSPACE)
              .traits(LEVEL_ONE)
              .syntax("<cursor:int> [MATCH <pattern>] [COUNT <count:int>] [TYPE <type>]"),
          sweep("keys", 2, READ_SLOW, Sweep.KEYS, SingleSegment::keys)
              .since("1.0.0", "Returns all keys that match a pattern.")
              .tips(TO_ALL_SHARDS, ORDER_VARIES)
              .acl(KEYSPACE, DANGEROUS)
              .traits(LEVEL_ONE)
              .syntax("<pattern>"),
          sweep("randomkey", 1, READ_SLOW, Sweep.RANDOM_KEY, SingleSegment::randomKey)
              .since("1.0.0", "Returns a random key.")
              .tips(TO_ALL_SHARDS, OUTPUT_VARIES)
              .acl(KEYSPACE)
              .traits(LEVEL_ONE));

  private static final List<Command> ON_DATABASES =
      CommandGroup.SERVER.of(
          sweep("dbsize", 1, READ_FAST, Sweep.COUNT, WholeSegment::count)
              .since("1.0.0", "Counts the keys of the selected database.")
              .tips(TO_ALL_SHARDS, SUM_OF_REPLIES)
              .acl(KEYSPACE)
              .traits(LEVEL_ONE),
          sweep("flushall", -1, EDIT_SLOW, Sweep.FLUSH_ALL, Databases::flushAll)
              .since("1.0.0", "Deletes all keys.")
              .tips(TO_ALL_SHARDS, ALL_SUCCEEDED)
              .acl(KEYSPACE, DANGEROUS)
              .traits(LEVEL_ONE)
              .syntax("[ASYNC|SYNC]"),
          sweep("flushdb", -1, EDIT_SLOW, Sweep.FLUSH_DATABASE, Databases::flushDatabase)
              .since("1.0.0", "Deletes the keys of the selected database.")
              .tips(TO_ALL_SHARDS, ALL_SUCCEEDED)
              .acl(KEYSPACE, DANGEROUS)
              .traits(LEVEL_ONE)
              .syntax("[ASYNC|SYNC]"),
          sweep("swapdb", 3, EDIT_FAST, Sweep.SWAP_DATABASES, Databases::swap)
              .since("4.0.0", "Exchanges the keys of two databases.")
              .noTips()
              .acl(KEYSPACE, DANGEROUS)
              .onClusterPort(arguments -> "SWAPDB is not allowed in cluster mode")
              .syntax("<index1:int> <index2:int>"));

  /**
   * {@code segment.track NODE} subscribes to changes. It answers the epoch, the number of the
   * latest notice and the version of the layout.
   */
  public static final String SEGMENT_TRACK = "segment.track";

  public static final List<Command> ROWS =
      Stream.of(ON_KEYS, ON_SIZES, SEARCHES, ON_DATABASES).flatMap(List::stream).toList();

  /** What is asked of one segment on behalf of a command for the whole cluster. */
  public static final List<Command> INTERNAL =
      CommandGroup.INTERNAL.of(
          internal(SEGMENT_SCAN, -2, READ_SLOW, WholeSegment::scan)
              .traits(LEVEL_ONE, BOUNDED_BY_SIZE),
          internal("segment.keys-in-slot", 3, READ_SLOW, WholeSegment::keysInSlot)
              .traits(LEVEL_ONE, BOUNDED_BY_SIZE),
          internal("segment.count-in-slot", 3, READ_SLOW, WholeSegment::countInSlot)
              .traits(LEVEL_ONE, BOUNDED_BY_SIZE),
          internal("segment.random", 2, READ_SLOW, WholeSegment::random)
              .traits(LEVEL_ONE, BOUNDED_BY_SIZE),
          internal(SEGMENT_COUNT, 1, READ_FAST, WholeSegment::count).traits(LEVEL_ONE),
          internal(SEGMENT_STATS, 1, READ_FAST, WholeSegment::stats)
              .traits(LEVEL_ONE, UNMETERED, STATISTICS),
          internal(SEGMENT_TRACK, 2, READ_FAST, WholeSegment::track)
              .traits(UNMETERED, Trait.SUBSCRIBES_TO_CHANGES),
          internal(Misrouted.QUERY, 2, READ_FAST, WholeSegment::layout).traits(UNMETERED),
          internal(Misrouted.DROP_FOREIGN, 3, EDIT_SLOW, WholeSegment::dropForeign)
              .traits(BOUNDED_BY_SIZE),
          internal("segment.sync", 1, EDIT_SLOW, WholeSegment::sync),
          internal("segment.swapdb", 3, EDIT_SLOW, Databases::swap),
          internal("segment.flush", 1, EDIT_SLOW, Databases::flushDatabase).traits(LEVEL_ONE),
          internal("segment.flushall", 1, EDIT_SLOW, Databases::flushAll).traits(LEVEL_ONE));

  private KeyspaceCommands() {}

  private static Row[] objectSubcommands() {
    return new Row[] {
      row("object|encoding", 3, READ_SLOW, keyAt(2, INSPECT), Inspection::encoding)
          .since("2.2.3", "Tells whether a value is raw, packed or paged.")
          .reply(SMALL, OUTPUT_VARIES)
          .syntax("<key>"),
      row("object|refcount", 3, READ_SLOW, keyAt(2, INSPECT), Inspection::refcount)
          .since("2.2.3", "Counts the keys that hold a value, which is always 1.")
          .reply(SMALL, OUTPUT_VARIES)
          .syntax("<key>"),
      row("object|idletime", 3, READ_SLOW, keyAt(2, INSPECT), Inspection::idletime)
          .since("2.2.3", "Estimates the seconds since a key was used.")
          .reply(SMALL, OUTPUT_VARIES)
          .syntax("<key>"),
      row("object|freq", 3, READ_SLOW, keyAt(2, INSPECT), Inspection::freq)
          .since("4.0.0", "Estimates how often a key is used.")
          .reply(SMALL, OUTPUT_VARIES)
          .syntax("<key>"),
      local("object|help", 2, ANY_TIME).since("6.2.0", "Lists the subcommands.").noTips()
    };
  }

  private static Row[] memorySubcommands() {
    return new Row[] {
      local("memory|stats", 2, CommandFlags.NO_FLAGS)
          .since("4.0.0", "Returns this node's memory use.")
          .tips(Tip.OUTPUT_VARIES, Tip.TO_ALL_SHARDS, Tip.SPECIAL_RESPONSE),
      local("memory|doctor", 2, CommandFlags.NO_FLAGS)
          .since("4.0.0", "Describes this node's memory use in words.")
          .tips(Tip.OUTPUT_VARIES, Tip.TO_ALL_SHARDS, Tip.SPECIAL_RESPONSE),
      local("memory|purge", 2, CommandFlags.NO_FLAGS)
          .since("4.0.0", "Has no effect: a node returns free memory by itself.")
          .tips(Tip.TO_ALL_SHARDS, Tip.ALL_SUCCEEDED),
      local("memory|help", 2, ANY_TIME).since("4.0.0", "Lists the subcommands.").noTips(),
      row("memory|usage", -3, READ_SLOW, keyAt(2, INSPECT), MemoryUsage::usage)
          .since("4.0.0", "Returns a key's size in bytes.")
          .reply(SMALL, NO_TIPS)
          .traits(LEVEL_ONE)
          .syntax("<key> [SAMPLES <count:int>]")
    };
  }
}
