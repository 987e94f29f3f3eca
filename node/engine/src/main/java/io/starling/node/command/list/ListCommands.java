package io.starling.node.command.list;

import static io.starling.node.command.CommandFlag.BLOCKING;
import static io.starling.node.command.CommandFlag.DENYOOM;
import static io.starling.node.command.CommandFlag.MOVABLEKEYS;
import static io.starling.node.command.CommandFlag.NOSCRIPT;
import static io.starling.node.command.CommandFlag.WRITE;
import static io.starling.node.command.CommandGroup.EDIT;
import static io.starling.node.command.CommandGroup.EDIT_FAST;
import static io.starling.node.command.CommandGroup.GROW;
import static io.starling.node.command.CommandGroup.GROW_FAST;
import static io.starling.node.command.CommandGroup.READ;
import static io.starling.node.command.CommandGroup.READ_FAST;
import static io.starling.node.command.CommandGroup.flags;
import static io.starling.node.command.KeyRange.NONE;
import static io.starling.node.command.KeyRange.ONE;
import static io.starling.node.command.KeyRange.TWO;

import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.CommandGroup;
import io.starling.node.command.KeyRange;
import java.util.List;
import java.util.Set;

/** The rows of the command table for lists. */
public final class ListCommands {
  private static final CommandGroup GROUP = new CommandGroup("list");
  private static final KeyRange ALL_BUT_LAST = new KeyRange(1, -2, 1);
  private static final Set<CommandFlag> BLOCKING_POP = flags(WRITE, NOSCRIPT, BLOCKING);
  private static final Set<CommandFlag> BLOCKING_MOVE = flags(WRITE, DENYOOM, NOSCRIPT, BLOCKING);

  public static final List<Command> ROWS =
      List.of(
          GROUP
              .row("lpush", -3, GROW_FAST, ONE, ListEnd.LEFT::push)
              .since("1.0.0", "Adds elements at the head."),
          GROUP
              .row("rpush", -3, GROW_FAST, ONE, ListEnd.RIGHT::push)
              .since("1.0.0", "Adds elements at the tail."),
          GROUP
              .row("lpushx", -3, GROW_FAST, ONE, ListEnd.LEFT::pushIfPresent)
              .since("2.2.0", "Adds elements at the head of an existing list."),
          GROUP
              .row("rpushx", -3, GROW_FAST, ONE, ListEnd.RIGHT::pushIfPresent)
              .since("2.2.0", "Adds elements at the tail of an existing list."),
          GROUP
              .row("lpop", -2, EDIT_FAST, ONE, ListEnd.LEFT::pop)
              .since("1.0.0", "Takes elements from the head."),
          GROUP
              .row("rpop", -2, EDIT_FAST, ONE, ListEnd.RIGHT::pop)
              .since("1.0.0", "Takes elements from the tail."),
          GROUP
              .row("lmpop", -4, flags(WRITE, MOVABLEKEYS), NONE.andCountedAt(1), ListPops::lmpop)
              .since("7.0.0", "Takes elements from the first list that has any."),
          GROUP
              .row("lmove", 5, GROW, TWO, ListPops::lmove)
              .since("6.2.0", "Moves an element between the ends of two lists."),
          GROUP
              .row("rpoplpush", 3, GROW, TWO, ListPops::rpoplpush)
              .since("1.2.0", "Moves the tail of a list to the head of another."),
          GROUP
              .row("blpop", -3, BLOCKING_POP, ALL_BUT_LAST, ListPops::blpop)
              .since("2.0.0", "LPOP that waits for an element."),
          GROUP
              .row("brpop", -3, BLOCKING_POP, ALL_BUT_LAST, ListPops::brpop)
              .since("2.0.0", "RPOP that waits for an element."),
          GROUP
              .row(
                  "blmpop",
                  -5,
                  flags(WRITE, BLOCKING, MOVABLEKEYS),
                  NONE.andCountedAt(2),
                  ListPops::blmpop)
              .since("7.0.0", "LMPOP that waits for an element."),
          GROUP
              .row("blmove", 6, BLOCKING_MOVE, TWO, ListPops::blmove)
              .since("6.2.0", "LMOVE that waits for an element."),
          GROUP
              .row("brpoplpush", 4, BLOCKING_MOVE, TWO, ListPops::brpoplpush)
              .since("2.2.0", "RPOPLPUSH that waits for an element."),
          GROUP
              .row("lset", 4, GROW, ONE, ListEdits::lset)
              .since("1.0.0", "Replaces the element at an index."),
          GROUP
              .row("linsert", 5, GROW, ONE, ListEdits::linsert)
              .since("2.2.0", "Adds an element next to another."),
          GROUP
              .row("lrem", 4, EDIT, ONE, ListEdits::lrem)
              .since("1.0.0", "Removes elements by value."),
          GROUP.row("ltrim", 4, EDIT, ONE, ListEdits::ltrim).since("1.0.0", "Keeps only a range."),
          GROUP
              .row("llen", 2, READ_FAST, ONE, ListReads::llen)
              .since("1.0.0", "Counts the elements."),
          GROUP
              .row("lindex", 3, READ, ONE, ListReads::lindex)
              .since("1.0.0", "Returns the element at an index."),
          GROUP.row("lrange", 4, READ, ONE, ListReads::lrange).since("1.0.0", "Returns a range."),
          GROUP
              .row("lpos", -3, READ, ONE, ListReads::lpos)
              .since("6.0.6", "Returns the indexes of a value."));

  private ListCommands() {}
}
