package io.starling.node.command.list;

import static io.starling.node.command.CommandFlag.BLOCKING;
import static io.starling.node.command.CommandFlag.DENYOOM;
import static io.starling.node.command.CommandFlag.WRITE;
import static io.starling.node.command.CommandFlags.EDIT_FAST;
import static io.starling.node.command.CommandFlags.EDIT_SLOW;
import static io.starling.node.command.CommandFlags.GROW_FAST;
import static io.starling.node.command.CommandFlags.GROW_SLOW;
import static io.starling.node.command.CommandFlags.READ_FAST;
import static io.starling.node.command.CommandFlags.READ_SLOW;
import static io.starling.node.command.CommandFlags.flags;
import static io.starling.node.command.Row.row;
import static io.starling.node.command.spec.KeyUsage.INSERT;
import static io.starling.node.command.spec.KeyUsage.INSPECT;
import static io.starling.node.command.spec.KeyUsage.READ;
import static io.starling.node.command.spec.KeyUsage.TAKE;
import static io.starling.node.command.spec.KeyUsage.TRIM;
import static io.starling.node.command.spec.KeyUsage.UPDATE;
import static io.starling.node.command.spec.Keys.countedKeys;
import static io.starling.node.command.spec.Keys.key;
import static io.starling.node.command.spec.Keys.keyRange;
import static io.starling.node.command.spec.Keys.twoKeys;
import static io.starling.node.command.spec.ReplyExtent.COUNT_ARGUMENT;
import static io.starling.node.command.spec.ReplyExtent.COUNT_OR_ONE;
import static io.starling.node.command.spec.ReplyExtent.ONE_ELEMENT;
import static io.starling.node.command.spec.ReplyExtent.RANK_RANGE;
import static io.starling.node.command.spec.ReplyExtent.SMALL;
import static io.starling.node.command.spec.ReplyExtent.UNKNOWN;
import static io.starling.node.command.spec.Tip.NO_TIPS;

import io.starling.node.command.Command;
import io.starling.node.command.CommandFlags;
import io.starling.node.command.CommandGroup;
import io.starling.node.command.spec.BlockingForm;
import io.starling.node.command.spec.WriteKind;
import java.util.List;

/** The rows of the command table for lists. */
public final class ListCommands {
  private static final CommandFlags BLOCKING_POP = flags(WRITE, BLOCKING);
  private static final CommandFlags BLOCKING_MOVE = BLOCKING_POP.and(DENYOOM);

  public static final List<Command> ROWS =
      CommandGroup.LIST.of(
          row("lpush", -3, GROW_FAST, key(INSERT), ListEnd.LEFT::push)
              .since("1.0.0", "Adds elements at the head.")
              .reply(SMALL, NO_TIPS)
              .writeKind(WriteKind.PUSH)
              .syntax("<key> <element> ..."),
          row("rpush", -3, GROW_FAST, key(INSERT), ListEnd.RIGHT::push)
              .since("1.0.0", "Adds elements at the tail.")
              .reply(SMALL, NO_TIPS)
              .writeKind(WriteKind.PUSH)
              .syntax("<key> <element> ..."),
          row("lpushx", -3, GROW_FAST, key(INSERT), ListEnd.LEFT::pushIfPresent)
              .since("2.2.0", "Adds elements at the head of an existing list.")
              .reply(SMALL, NO_TIPS)
              .writeKind(WriteKind.PUSH)
              .syntax("<key> <element> ..."),
          row("rpushx", -3, GROW_FAST, key(INSERT), ListEnd.RIGHT::pushIfPresent)
              .since("2.2.0", "Adds elements at the tail of an existing list.")
              .reply(SMALL, NO_TIPS)
              .writeKind(WriteKind.PUSH)
              .syntax("<key> <element> ..."),
          row("lpop", -2, EDIT_FAST, key(TAKE), ListEnd.LEFT::pop)
              .since("1.0.0", "Takes elements from the head.")
              .reply(COUNT_ARGUMENT, NO_TIPS)
              .writeKind(WriteKind.RELEASE)
              .syntax("<key> [<count:int>]"),
          row("rpop", -2, EDIT_FAST, key(TAKE), ListEnd.RIGHT::pop)
              .since("1.0.0", "Takes elements from the tail.")
              .reply(COUNT_ARGUMENT, NO_TIPS)
              .writeKind(WriteKind.RELEASE)
              .syntax("<key> [<count:int>]"),
          row("lmpop", -4, EDIT_SLOW, countedKeys(1, TAKE), ListPops::lmpop)
              .since("7.0.0", "Takes elements from the first list that has any.")
              .reply(COUNT_OR_ONE, NO_TIPS)
              .writeKind(WriteKind.RELEASE)
              .syntax("<numkeys:int> <key> ... (LEFT|RIGHT) [COUNT <count:int>]"),
          row("lmove", 5, GROW_SLOW, twoKeys(TAKE, INSERT), ListPops::lmove)
              .since("6.2.0", "Moves an element between the ends of two lists.")
              .reply(ONE_ELEMENT, NO_TIPS)
              .writeKind(WriteKind.PUSH)
              .syntax("<source:key> <destination:key> (LEFT|RIGHT) (LEFT|RIGHT)"),
          row("rpoplpush", 3, GROW_SLOW, twoKeys(TAKE, INSERT), ListPops::rpoplpush)
              .since("1.2.0", "Moves the tail of a list to the head of another.")
              .reply(ONE_ELEMENT, NO_TIPS)
              .writeKind(WriteKind.PUSH)
              .syntax("<source:key> <destination:key>"),
          row("blpop", -3, BLOCKING_POP, keyRange(1, -2, 1, TAKE), ListPops::blpop)
              .since("2.0.0", "LPOP that waits for an element.")
              .reply(ONE_ELEMENT, NO_TIPS)
              .writeKind(WriteKind.RELEASE)
              .blocks(BlockingForm.POP)
              .syntax("<key> ... <timeout:float>"),
          row("brpop", -3, BLOCKING_POP, keyRange(1, -2, 1, TAKE), ListPops::brpop)
              .since("2.0.0", "RPOP that waits for an element.")
              .reply(ONE_ELEMENT, NO_TIPS)
              .writeKind(WriteKind.RELEASE)
              .blocks(BlockingForm.POP)
              .syntax("<key> ... <timeout:float>"),
          row("blmpop", -5, flags(WRITE, BLOCKING), countedKeys(2, TAKE), ListPops::blmpop)
              .since("7.0.0", "LMPOP that waits for an element.")
              .reply(COUNT_OR_ONE, NO_TIPS)
              .writeKind(WriteKind.RELEASE)
              .blocks(BlockingForm.COUNTED_POP)
              .syntax("<timeout:float> <numkeys:int> <key> ... (LEFT|RIGHT) [COUNT <count:int>]"),
          row("blmove", 6, BLOCKING_MOVE, twoKeys(TAKE, INSERT), ListPops::blmove)
              .since("6.2.0", "LMOVE that waits for an element.")
              .reply(ONE_ELEMENT, NO_TIPS)
              .blocks(BlockingForm.MOVE)
              .writeKind(WriteKind.PUSH)
              .syntax("<source:key> <destination:key> (LEFT|RIGHT) (LEFT|RIGHT) <timeout:float>"),
          row("brpoplpush", 4, BLOCKING_MOVE, twoKeys(TAKE, INSERT), ListPops::brpoplpush)
              .since("2.2.0", "RPOPLPUSH that waits for an element.")
              .reply(ONE_ELEMENT, NO_TIPS)
              .blocks(BlockingForm.MOVE)
              .writeKind(WriteKind.PUSH)
              .syntax("<source:key> <destination:key> <timeout:float>"),
          row("lset", 4, GROW_SLOW, key(UPDATE), ListEdits::lset)
              .since("1.0.0", "Replaces the element at an index.")
              .reply(SMALL, NO_TIPS)
              .writeKind(WriteKind.PLAIN)
              .syntax("<key> <index:int> <element>"),
          row("linsert", 5, GROW_SLOW, key(INSERT), ListEdits::linsert)
              .since("2.2.0", "Adds an element next to another.")
              .reply(SMALL, NO_TIPS)
              .writeKind(WriteKind.PUSH)
              .syntax("<key> (BEFORE|AFTER) <pivot> <element>"),
          row("lrem", 4, EDIT_SLOW, key(TRIM), ListEdits::lrem)
              .since("1.0.0", "Removes elements by value.")
              .reply(SMALL, NO_TIPS)
              .writeKind(WriteKind.RELEASE)
              .syntax("<key> <count:int> <element>"),
          row("ltrim", 4, EDIT_SLOW, key(TRIM), ListEdits::ltrim)
              .since("1.0.0", "Keeps only a range.")
              .reply(SMALL, NO_TIPS)
              .writeKind(WriteKind.RELEASE)
              .syntax("<key> <start:int> <stop:int>"),
          row("llen", 2, READ_FAST, key(INSPECT), ListReads::llen)
              .since("1.0.0", "Counts the elements.")
              .reply(SMALL, NO_TIPS)
              .syntax("<key>"),
          row("lindex", 3, READ_SLOW, key(READ), ListReads::lindex)
              .since("1.0.0", "Returns the element at an index.")
              .reply(ONE_ELEMENT, NO_TIPS)
              .syntax("<key> <index:int>"),
          row("lrange", 4, READ_SLOW, key(READ), ListReads::lrange)
              .since("1.0.0", "Returns a range.")
              .reply(RANK_RANGE, NO_TIPS)
              .syntax("<key> <start:int> <stop:int>"),
          row("lpos", -3, READ_SLOW, key(READ), ListReads::lpos)
              .since("6.0.6", "Returns the indexes of a value.")
              .reply(UNKNOWN, NO_TIPS)
              .syntax(
                  "<key> <element> [RANK <rank:int>] [COUNT <num-matches:int>] [MAXLEN"
                      + " <len:int>]"));

  private ListCommands() {}
}
