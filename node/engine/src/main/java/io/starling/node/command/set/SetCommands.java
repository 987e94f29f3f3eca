package io.starling.node.command.set;

import static io.starling.node.command.CommandFlag.MOVABLEKEYS;
import static io.starling.node.command.CommandFlag.READONLY;
import static io.starling.node.command.CommandGroup.EDIT_FAST;
import static io.starling.node.command.CommandGroup.GROW;
import static io.starling.node.command.CommandGroup.GROW_FAST;
import static io.starling.node.command.CommandGroup.READ;
import static io.starling.node.command.CommandGroup.READ_FAST;
import static io.starling.node.command.CommandGroup.flags;
import static io.starling.node.command.KeyRange.ALL;
import static io.starling.node.command.KeyRange.NONE;
import static io.starling.node.command.KeyRange.ONE;
import static io.starling.node.command.KeyRange.TWO;

import io.starling.node.command.Command;
import io.starling.node.command.CommandGroup;
import java.util.List;

/** The rows of the command table for sets. */
public final class SetCommands {
  private static final CommandGroup GROUP = new CommandGroup("set");

  public static final List<Command> ROWS =
      List.of(
          GROUP.row("sadd", -3, GROW_FAST, ONE, SetMembers::sadd).since("1.0.0", "Adds members."),
          GROUP
              .row("srem", -3, EDIT_FAST, ONE, SetMembers::srem)
              .since("1.0.0", "Removes members."),
          GROUP
              .row("smove", 4, EDIT_FAST, TWO, SetMembers::smove)
              .since("1.0.0", "Moves a member to another set."),
          GROUP
              .row("spop", -2, EDIT_FAST, ONE, SetMembers::spop)
              .since("1.0.0", "Removes and returns random members."),
          GROUP
              .row("scard", 2, READ_FAST, ONE, SetMembers::scard)
              .since("1.0.0", "Counts the members."),
          GROUP
              .row("sismember", 3, READ_FAST, ONE, SetMembers::sismember)
              .since("1.0.0", "Tests for a member."),
          GROUP
              .row("smismember", -3, READ_FAST, ONE, SetMembers::smismember)
              .since("6.2.0", "Tests for several members."),
          GROUP
              .row("srandmember", -2, READ, ONE, SetMembers::srandmember)
              .since("1.0.0", "Returns random members."),
          GROUP
              .row("sscan", -3, READ, ONE, SetMembers::sscan)
              .since("2.8.0", "Iterates over the members with a cursor."),
          GROUP
              .row("smembers", 2, READ, ONE, SetOperation.INTERSECTION::answer)
              .since("1.0.0", "Returns all members."),
          GROUP
              .row("sinter", -2, READ, ALL, SetOperation.INTERSECTION::answer)
              .since("1.0.0", "Returns an intersection."),
          GROUP
              .row("sunion", -2, READ, ALL, SetOperation.UNION::answer)
              .since("1.0.0", "Returns a union."),
          GROUP
              .row("sdiff", -2, READ, ALL, SetOperation.DIFFERENCE::answer)
              .since("1.0.0", "Returns a difference."),
          GROUP
              .row("sinterstore", -3, GROW, ALL, SetOperation.INTERSECTION::store)
              .since("1.0.0", "Stores an intersection."),
          GROUP
              .row("sunionstore", -3, GROW, ALL, SetOperation.UNION::store)
              .since("1.0.0", "Stores a union."),
          GROUP
              .row("sdiffstore", -3, GROW, ALL, SetOperation.DIFFERENCE::store)
              .since("1.0.0", "Stores a difference."),
          GROUP
              .row(
                  "sintercard",
                  -3,
                  flags(READONLY, MOVABLEKEYS),
                  NONE.andCountedAt(1),
                  SetOperation::sintercard)
              .since("7.0.0", "Counts the members of an intersection."));

  private SetCommands() {}
}
