package io.starling.node.command.bitmap;

import static io.starling.node.command.CommandFlags.GROW_SLOW;
import static io.starling.node.command.CommandFlags.READ_FAST;
import static io.starling.node.command.CommandFlags.READ_SLOW;
import static io.starling.node.command.Row.row;
import static io.starling.node.command.spec.KeyUsage.OVERWRITE;
import static io.starling.node.command.spec.KeyUsage.READ;
import static io.starling.node.command.spec.KeyUsage.READ_AND_UPDATE;
import static io.starling.node.command.spec.Keys.destinationAndSources;
import static io.starling.node.command.spec.Keys.key;
import static io.starling.node.command.spec.Keys.variableKey;
import static io.starling.node.command.spec.ReplyExtent.SMALL;
import static io.starling.node.command.spec.Tip.NO_TIPS;

import io.starling.node.command.Command;
import io.starling.node.command.CommandGroup;
import java.util.List;

/** The rows of the command table for bitmaps. */
public final class BitmapCommands {
  public static final List<Command> ROWS =
      CommandGroup.BITMAP.of(
          row("setbit", 4, GROW_SLOW, key(READ_AND_UPDATE), Bits::setbit)
              .since("2.2.0", "Sets or clears a bit.")
              .reply(SMALL, NO_TIPS)
              .syntax("<key> <offset:int> <value:int>"),
          row("getbit", 3, READ_FAST, key(READ), Bits::getbit)
              .since("2.2.0", "Returns a bit.")
              .reply(SMALL, NO_TIPS)
              .syntax("<key> <offset:int>"),
          row("bitcount", -2, READ_SLOW, key(READ), BitSearch::bitcount)
              .since("2.6.0", "Counts the ones in a range.")
              .reply(SMALL, NO_TIPS)
              .syntax("<key> [<start:int> <end:int> [BYTE|BIT]]"),
          row("bitpos", -3, READ_SLOW, key(READ), BitSearch::bitpos)
              .since("2.8.7", "Finds the first one or zero in a range.")
              .reply(SMALL, NO_TIPS)
              .syntax("<key> <bit:int> [<start:int> [<end:int> [BYTE|BIT]]]"),
          row("bitop", -4, GROW_SLOW, destinationAndSources(2, OVERWRITE), BitOperation::bitop)
              .since("2.6.0", "Stores a bitwise combination of strings.")
              .reply(SMALL, NO_TIPS)
              .syntax("<operation> <destkey:key> <key> ..."),
          row("bitfield", -2, GROW_SLOW, variableKey(BitFields::usageOf), BitFields::bitfield)
              .since("3.2.0", "Reads and changes integers at bit offsets.")
              .reply(SMALL, NO_TIPS)
              .syntax(
                  "<key> [(GET <encoding> <offset:int>|[OVERFLOW (WRAP|SAT|FAIL)] (SET"
                      + " <encoding> <offset:int> <value:int>|INCRBY <encoding> <offset:int>"
                      + " <increment:int>)) ...]"),
          row("bitfield_ro", -2, READ_FAST, key(READ), BitFields::readOnly)
              .since("6.0.0", "Reads integers at bit offsets.")
              .reply(SMALL, NO_TIPS)
              .syntax("<key> [(GET (<encoding> <offset:int>)) ...]"));

  private BitmapCommands() {}
}
