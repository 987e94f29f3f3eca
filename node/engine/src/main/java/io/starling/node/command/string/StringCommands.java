package io.starling.node.command.string;

import static io.starling.node.command.CommandGroup.EDIT_FAST;
import static io.starling.node.command.CommandGroup.GROW;
import static io.starling.node.command.CommandGroup.GROW_FAST;
import static io.starling.node.command.CommandGroup.READ;
import static io.starling.node.command.CommandGroup.READ_FAST;
import static io.starling.node.command.CommandGroup.split;
import static io.starling.node.command.KeyRange.ALL;
import static io.starling.node.command.KeyRange.ONE;
import static io.starling.node.command.KeyRange.PAIRS;

import io.starling.node.command.Command;
import io.starling.node.command.CommandGroup;
import io.starling.node.command.ExecutionScope.Split;
import io.starling.node.command.KeyRange;
import java.util.List;

/** The rows of the command table for strings. */
public final class StringCommands {
  private static final CommandGroup STRING = new CommandGroup("string");

  public static final List<Command> ROWS =
      List.of(
          STRING.row("get", 2, READ_FAST, ONE, StringReads::get).since("1.0.0", "Returns a value."),
          STRING.row("set", -3, GROW, ONE, StringWrites::set).since("1.0.0", "Sets a value."),
          STRING
              .row("getex", -2, EDIT_FAST, ONE, StringWrites::getex)
              .since("6.2.0", "Returns a value and changes its expiry."),
          STRING
              .row("getdel", 2, EDIT_FAST, ONE, StringWrites::getdel)
              .since("6.2.0", "Returns a value and deletes its key."),
          STRING
              .row("getset", 3, GROW_FAST, ONE, StringWrites::getset)
              .since("1.0.0", "Sets a value and returns the old one."),
          STRING
              .row("mget", -2, READ_FAST, ALL, split(StringReads::mget, Split.IN_ORDER))
              .since("1.0.0", "Returns several values."),
          STRING
              .row("mset", -3, GROW, PAIRS, split(Batches::mset, Split.ALL_OK))
              .since("1.0.1", "Sets several values, atomically within each segment."),
          STRING
              .row("msetnx", -3, GROW, PAIRS, Batches::msetnx)
              .since("1.0.1", "Sets several values if none of the keys exists."),
          STRING
              .row("setnx", 3, GROW_FAST, ONE, StringWrites::setnx)
              .since("1.0.0", "Sets a value if the key does not exist."),
          STRING
              .row("setex", 4, GROW, ONE, StringWrites::setex)
              .since("2.0.0", "Sets a value with a time to live in seconds."),
          STRING
              .row("psetex", 4, GROW, ONE, StringWrites::psetex)
              .since("2.6.0", "Sets a value with a time to live in milliseconds."),
          STRING
              .row("append", 3, GROW_FAST, ONE, Ranges::append)
              .since("2.0.0", "Appends to a value."),
          STRING
              .row("lcs", -3, READ, KeyRange.TWO, CommonSubsequence::lcs)
              .since("7.0.0", "Returns the longest common subsequence of two values."),
          STRING
              .row("strlen", 2, READ_FAST, ONE, StringReads::strlen)
              .since("2.2.0", "Returns the length of a value."),
          STRING
              .row("getrange", 4, READ, ONE, Ranges::getrange)
              .since("2.4.0", "Returns a part of a value."),
          STRING
              .row("substr", 4, READ, ONE, Ranges::getrange)
              .since("1.0.0", "Returns a part of a value; the old name of GETRANGE."),
          STRING
              .row("setrange", 4, GROW, ONE, Ranges::setrange)
              .since("2.2.0", "Overwrites a part of a value."),
          STRING
              .row("incr", 2, GROW_FAST, ONE, Counters::incr)
              .since("1.0.0", "Increments an integer by one."),
          STRING
              .row("decr", 2, GROW_FAST, ONE, Counters::decr)
              .since("1.0.0", "Decrements an integer by one."),
          STRING
              .row("incrby", 3, GROW_FAST, ONE, Counters::incrby)
              .since("1.0.0", "Increments an integer by an amount."),
          STRING
              .row("decrby", 3, GROW_FAST, ONE, Counters::decrby)
              .since("1.0.0", "Decrements an integer by an amount."),
          STRING
              .row("incrbyfloat", 3, GROW_FAST, ONE, Counters::incrbyfloat)
              .since("2.6.0", "Increments a floating-point number."));

  private StringCommands() {}
}
