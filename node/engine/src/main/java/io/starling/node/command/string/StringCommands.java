package io.starling.node.command.string;

import static io.starling.node.command.CommandFlags.EDIT_FAST;
import static io.starling.node.command.CommandFlags.GROW_FAST;
import static io.starling.node.command.CommandFlags.GROW_SLOW;
import static io.starling.node.command.CommandFlags.READ_FAST;
import static io.starling.node.command.CommandFlags.READ_SLOW;
import static io.starling.node.command.Row.row;
import static io.starling.node.command.spec.KeyUsage.CREATE;
import static io.starling.node.command.spec.KeyUsage.INSERT;
import static io.starling.node.command.spec.KeyUsage.INSPECT;
import static io.starling.node.command.spec.KeyUsage.OVERWRITE;
import static io.starling.node.command.spec.KeyUsage.READ;
import static io.starling.node.command.spec.KeyUsage.READ_AND_UPDATE;
import static io.starling.node.command.spec.KeyUsage.TAKE;
import static io.starling.node.command.spec.KeyUsage.UPDATE;
import static io.starling.node.command.spec.Keys.allKeys;
import static io.starling.node.command.spec.Keys.key;
import static io.starling.node.command.spec.Keys.keyRange;
import static io.starling.node.command.spec.Keys.twoKeys;
import static io.starling.node.command.spec.Keys.variableKey;
import static io.starling.node.command.spec.ReplyExtent.SMALL;
import static io.starling.node.command.spec.ReplyExtent.STRING_IF_GET;
import static io.starling.node.command.spec.ReplyExtent.STRING_RANGE;
import static io.starling.node.command.spec.ReplyExtent.UNKNOWN;
import static io.starling.node.command.spec.ReplyExtent.WHOLE_STRING;
import static io.starling.node.command.spec.Tip.NO_TIPS;
import static io.starling.node.command.spec.Trait.BOUNDED_BY_SIZE;
import static io.starling.node.command.spec.Trait.EDITS_STRING;
import static io.starling.node.command.spec.Trait.LEVEL_ONE;
import static io.starling.node.command.spec.Trait.PADS_STRING;

import io.starling.node.command.Command;
import io.starling.node.command.CommandGroup;
import io.starling.node.command.ExecutionScope.Split;
import io.starling.node.command.spec.HitRule;
import io.starling.node.command.spec.KeyUsage;
import io.starling.node.command.spec.Keys;
import io.starling.node.command.spec.WriteKind;
import java.util.List;

/** The rows of the command table for strings. */
public final class StringCommands {
  public static final List<Command> ROWS =
      CommandGroup.STRING.of(
          row("get", 2, READ_FAST, key(READ), StringReads::get)
              .since("1.0.0", "Returns a value.")
              .reply(WHOLE_STRING, NO_TIPS)
              .shortcut(StringShortcuts::get)
              .hits(HitRule.VALUE)
              .traits(LEVEL_ONE)
              .syntax("<key>"),
          row("set", -3, GROW_SLOW, variableKey(StringWrites::usageOfSet), StringWrites::set)
              .since("1.0.0", "Sets a value.")
              .reply(STRING_IF_GET, NO_TIPS)
              .shortcut(StringShortcuts::set)
              .hits(HitRule.VALUE_IF_GET)
              .traits(LEVEL_ONE)
              .syntax(
                  "<key> <value> [NX|XX|IFEQ <comparison-value>] [GET] [EX <seconds:int>|PX"
                      + " <milliseconds:int>|EXAT <unix-time-seconds:int>|PXAT"
                      + " <unix-time-milliseconds:int>|KEEPTTL]"),
          row("getex", -2, EDIT_FAST, key(READ_AND_UPDATE), StringWrites::getex)
              .since("6.2.0", "Returns a value and changes its expiry.")
              .reply(WHOLE_STRING, NO_TIPS)
              .hits(HitRule.VALUE)
              .traits(LEVEL_ONE)
              .syntax(
                  "<key> [EX <seconds:int>|PX <milliseconds:int>|EXAT"
                      + " <unix-time-seconds:int>|PXAT <unix-time-milliseconds:int>|PERSIST]"),
          row("getdel", 2, EDIT_FAST, key(TAKE), StringWrites::getdel)
              .since("6.2.0", "Returns a value and deletes its key.")
              .reply(WHOLE_STRING, NO_TIPS)
              .writeKind(WriteKind.RELEASE)
              .hits(HitRule.VALUE)
              .traits(LEVEL_ONE)
              .syntax("<key>"),
          row("getset", 3, GROW_FAST, key(READ_AND_UPDATE), StringWrites::getset)
              .since("1.0.0", "Sets a value and returns the old one.")
              .reply(WHOLE_STRING, NO_TIPS)
              .hits(HitRule.VALUE)
              .traits(LEVEL_ONE)
              .syntax("<key> <value>"),
          row("mget", -2, READ_FAST, allKeys(READ), StringReads::mget)
              .since("1.0.0", "Returns several values.")
              .reply(WHOLE_STRING, NO_TIPS)
              .shortcut(StringShortcuts::mget)
              .split(Split.IN_ORDER)
              .hits(HitRule.VALUES)
              .traits(LEVEL_ONE, BOUNDED_BY_SIZE)
              .syntax("<key> ..."),
          row("mset", -3, GROW_SLOW, keyRange(1, -1, 2, OVERWRITE), Batches::mset)
              .since("1.0.1", "Sets several values, atomically within each segment.")
              .reply(SMALL, NO_TIPS)
              .split(Split.ALL_OK)
              .traits(LEVEL_ONE, BOUNDED_BY_SIZE)
              .syntax("(<key> <value>) ..."),
          row("msetnx", -3, GROW_SLOW, keyRange(1, -1, 2, CREATE), Batches::msetnx)
              .since("1.0.1", "Sets several values if none of the keys exists.")
              .reply(SMALL, NO_TIPS)
              .traits(LEVEL_ONE, BOUNDED_BY_SIZE)
              .syntax("(<key> <value>) ..."),
          row("msetex", -4, GROW_SLOW, Keys.countedPairs(1, OVERWRITE), Batches::msetex)
              .since("8.4.0", "Sets several values with one deadline, all or none.")
              .reply(SMALL, NO_TIPS)
              .syntax(
                  "<numkeys:int> (<key> <value>) ... [NX|XX] [EX <seconds:int>|PX"
                      + " <milliseconds:int>|EXAT <unix-time-seconds:int>|PXAT"
                      + " <unix-time-milliseconds:int>|KEEPTTL]"),
          row("delifeq", 3, EDIT_FAST, key(KeyUsage.REMOVE), StringWrites::delifeq)
              .since("9.0.0", "Deletes a key if it has this value.")
              .reply(SMALL, NO_TIPS)
              .writeKind(WriteKind.RELEASE)
              .syntax("<key> <value>"),
          row("setnx", 3, GROW_FAST, key(CREATE), StringWrites::setnx)
              .since("1.0.0", "Sets a value if the key does not exist.")
              .reply(SMALL, NO_TIPS)
              .traits(LEVEL_ONE)
              .syntax("<key> <value>"),
          row("setex", 4, GROW_SLOW, key(OVERWRITE), StringWrites::setex)
              .since("2.0.0", "Sets a value with a time to live in seconds.")
              .reply(SMALL, NO_TIPS)
              .shortcut(StringShortcuts::setex)
              .traits(LEVEL_ONE)
              .syntax("<key> <seconds:int> <value>"),
          row("psetex", 4, GROW_SLOW, key(OVERWRITE), StringWrites::psetex)
              .since("2.6.0", "Sets a value with a time to live in milliseconds.")
              .reply(SMALL, NO_TIPS)
              .shortcut(StringShortcuts::psetex)
              .traits(LEVEL_ONE)
              .syntax("<key> <milliseconds:int> <value>"),
          row("append", 3, GROW_FAST, key(INSERT), Ranges::append)
              .since("2.0.0", "Appends to a value.")
              .reply(SMALL, NO_TIPS)
              .traits(LEVEL_ONE, EDITS_STRING)
              .syntax("<key> <value>"),
          row("lcs", -3, READ_SLOW, twoKeys(READ, READ), CommonSubsequence::lcs)
              .since("7.0.0", "Returns the longest common subsequence of two values.")
              .reply(UNKNOWN, NO_TIPS)
              .syntax("<key1:key> <key2:key> [LEN] [IDX] [MINMATCHLEN <len:int>] [WITHMATCHLEN]"),
          row("strlen", 2, READ_FAST, key(INSPECT), StringReads::strlen)
              .since("2.2.0", "Returns the length of a value.")
              .reply(SMALL, NO_TIPS)
              .traits(LEVEL_ONE)
              .syntax("<key>"),
          row("getrange", 4, READ_SLOW, key(READ), Ranges::getrange)
              .since("2.4.0", "Returns a part of a value.")
              .reply(STRING_RANGE, NO_TIPS)
              .traits(LEVEL_ONE)
              .syntax("<key> <start:int> <end:int>"),
          row("substr", 4, READ_SLOW, key(READ), Ranges::getrange)
              .since("1.0.0", "Returns a part of a value; the old name of GETRANGE.")
              .reply(STRING_RANGE, NO_TIPS)
              .traits(LEVEL_ONE)
              .syntax("<key> <start:int> <end:int>"),
          row("setrange", 4, GROW_SLOW, key(UPDATE), Ranges::setrange)
              .since("2.2.0", "Overwrites a part of a value.")
              .reply(SMALL, NO_TIPS)
              .traits(LEVEL_ONE, EDITS_STRING, PADS_STRING)
              .syntax("<key> <offset:int> <value>"),
          row("incr", 2, GROW_FAST, key(READ_AND_UPDATE), Counters::incr)
              .since("1.0.0", "Increments an integer by one.")
              .reply(SMALL, NO_TIPS)
              .shortcut(StringShortcuts::incr)
              .traits(LEVEL_ONE)
              .syntax("<key>"),
          row("decr", 2, GROW_FAST, key(READ_AND_UPDATE), Counters::decr)
              .since("1.0.0", "Decrements an integer by one.")
              .reply(SMALL, NO_TIPS)
              .shortcut(StringShortcuts::decr)
              .traits(LEVEL_ONE)
              .syntax("<key>"),
          row("incrby", 3, GROW_FAST, key(READ_AND_UPDATE), Counters::incrby)
              .since("1.0.0", "Increments an integer by an amount.")
              .reply(SMALL, NO_TIPS)
              .shortcut(StringShortcuts::incrby)
              .traits(LEVEL_ONE)
              .syntax("<key> <increment:int>"),
          row("decrby", 3, GROW_FAST, key(READ_AND_UPDATE), Counters::decrby)
              .since("1.0.0", "Decrements an integer by an amount.")
              .reply(SMALL, NO_TIPS)
              .shortcut(StringShortcuts::decrby)
              .traits(LEVEL_ONE)
              .syntax("<key> <decrement:int>"),
          row("incrbyfloat", 3, GROW_FAST, key(READ_AND_UPDATE), Counters::incrbyfloat)
              .since("2.6.0", "Increments a floating-point number.")
              .reply(SMALL, NO_TIPS)
              .traits(LEVEL_ONE)
              .syntax("<key> <increment:float>"));

  private StringCommands() {}
}
