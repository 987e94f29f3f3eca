package io.starling.node.command.set;

import static io.starling.node.command.CommandFlags.EDIT_FAST;
import static io.starling.node.command.CommandFlags.GROW_FAST;
import static io.starling.node.command.CommandFlags.GROW_SLOW;
import static io.starling.node.command.CommandFlags.READ_FAST;
import static io.starling.node.command.CommandFlags.READ_SLOW;
import static io.starling.node.command.Row.row;
import static io.starling.node.command.spec.KeyUsage.INSERT;
import static io.starling.node.command.spec.KeyUsage.INSPECT;
import static io.starling.node.command.spec.KeyUsage.OVERWRITE;
import static io.starling.node.command.spec.KeyUsage.READ;
import static io.starling.node.command.spec.KeyUsage.TAKE;
import static io.starling.node.command.spec.KeyUsage.TRIM;
import static io.starling.node.command.spec.KeyUsage.UPDATE;
import static io.starling.node.command.spec.Keys.allKeys;
import static io.starling.node.command.spec.Keys.countedKeys;
import static io.starling.node.command.spec.Keys.destinationAndSources;
import static io.starling.node.command.spec.Keys.key;
import static io.starling.node.command.spec.Keys.twoKeys;
import static io.starling.node.command.spec.ReplyExtent.ALL_ELEMENTS;
import static io.starling.node.command.spec.ReplyExtent.COUNT_ARGUMENT;
import static io.starling.node.command.spec.ReplyExtent.COUNT_OR_ONE;
import static io.starling.node.command.spec.ReplyExtent.SMALL;
import static io.starling.node.command.spec.ReplyExtent.UNKNOWN;
import static io.starling.node.command.spec.Tip.NO_TIPS;
import static io.starling.node.command.spec.Tip.ORDER_VARIES;
import static io.starling.node.command.spec.Tip.OUTPUT_VARIES;

import io.starling.node.command.Command;
import io.starling.node.command.CommandGroup;
import io.starling.node.command.spec.WriteKind;
import java.util.List;

/** The rows of the command table for sets. */
public final class SetCommands {
  public static final List<Command> ROWS =
      CommandGroup.SET.of(
          row("sadd", -3, GROW_FAST, key(INSERT), SetMembers::sadd)
              .since("1.0.0", "Adds members.")
              .reply(SMALL, NO_TIPS)
              .writeKind(WriteKind.SET_ADD)
              .syntax("<key> <member> ..."),
          row("srem", -3, EDIT_FAST, key(TRIM), SetMembers::srem)
              .since("1.0.0", "Removes members.")
              .reply(SMALL, NO_TIPS)
              .writeKind(WriteKind.RELEASE)
              .syntax("<key> <member> ..."),
          row("smove", 4, EDIT_FAST, twoKeys(TAKE, INSERT), SetMembers::smove)
              .since("1.0.0", "Moves a member to another set.")
              .reply(SMALL, NO_TIPS)
              .writeKind(WriteKind.SET_ADD)
              .syntax("<source:key> <destination:key> <member>"),
          row("spop", -2, EDIT_FAST, key(TAKE), SetMembers::spop)
              .since("1.0.0", "Removes and returns random members.")
              .reply(COUNT_ARGUMENT, OUTPUT_VARIES)
              .writeKind(WriteKind.RELEASE)
              .syntax("<key> [<count:int>]"),
          row("scard", 2, READ_FAST, key(INSPECT), SetMembers::scard)
              .since("1.0.0", "Counts the members.")
              .reply(SMALL, NO_TIPS)
              .syntax("<key>"),
          row("sismember", 3, READ_FAST, key(INSPECT), SetMembers::sismember)
              .since("1.0.0", "Tests for a member.")
              .reply(SMALL, NO_TIPS)
              .syntax("<key> <member>"),
          row("smismember", -3, READ_FAST, key(READ), SetMembers::smismember)
              .since("6.2.0", "Tests for several members.")
              .reply(SMALL, NO_TIPS)
              .syntax("<key> <member> ..."),
          row("srandmember", -2, READ_SLOW, key(READ), SetMembers::srandmember)
              .since("1.0.0", "Returns random members.")
              .reply(COUNT_ARGUMENT, OUTPUT_VARIES)
              .syntax("<key> [<count:int>]"),
          row("sscan", -3, READ_SLOW, key(READ), SetMembers::sscan)
              .since("2.8.0", "Iterates over the members with a cursor.")
              .reply(COUNT_OR_ONE, OUTPUT_VARIES)
              .syntax("<key> <cursor:int> [MATCH <pattern>] [COUNT <count:int>]"),
          row("smembers", 2, READ_SLOW, key(READ), SetOperation.INTERSECTION::answer)
              .since("1.0.0", "Returns all members.")
              .reply(ALL_ELEMENTS, ORDER_VARIES)
              .syntax("<key>"),
          row("sinter", -2, READ_SLOW, allKeys(READ), SetOperation.INTERSECTION::answer)
              .since("1.0.0", "Returns an intersection.")
              .reply(UNKNOWN, ORDER_VARIES)
              .syntax("<key> ..."),
          row("sunion", -2, READ_SLOW, allKeys(READ), SetOperation.UNION::answer)
              .since("1.0.0", "Returns a union.")
              .reply(ALL_ELEMENTS, ORDER_VARIES)
              .syntax("<key> ..."),
          row("sdiff", -2, READ_SLOW, allKeys(READ), SetOperation.DIFFERENCE::answer)
              .since("1.0.0", "Returns a difference.")
              .reply(UNKNOWN, ORDER_VARIES)
              .syntax("<key> ..."),
          row(
                  "sinterstore",
                  -3,
                  GROW_SLOW,
                  destinationAndSources(1, UPDATE),
                  SetOperation.INTERSECTION::store)
              .since("1.0.0", "Stores an intersection.")
              .reply(SMALL, NO_TIPS)
              .syntax("<destination:key> <key> ..."),
          row(
                  "sunionstore",
                  -3,
                  GROW_SLOW,
                  destinationAndSources(1, OVERWRITE),
                  SetOperation.UNION::store)
              .since("1.0.0", "Stores a union.")
              .reply(SMALL, NO_TIPS)
              .syntax("<destination:key> <key> ..."),
          row(
                  "sdiffstore",
                  -3,
                  GROW_SLOW,
                  destinationAndSources(1, OVERWRITE),
                  SetOperation.DIFFERENCE::store)
              .since("1.0.0", "Stores a difference.")
              .reply(SMALL, NO_TIPS)
              .syntax("<destination:key> <key> ..."),
          row("sintercard", -3, READ_SLOW, countedKeys(1, READ), SetOperation::sintercard)
              .since("7.0.0", "Counts the members of an intersection.")
              .reply(SMALL, NO_TIPS)
              .syntax("<numkeys:int> <key> ... [LIMIT <limit:int>]"));

  private SetCommands() {}
}
