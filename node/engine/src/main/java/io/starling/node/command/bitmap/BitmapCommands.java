package io.starling.node.command.bitmap;

import static io.starling.node.command.CommandGroup.GROW;
import static io.starling.node.command.CommandGroup.READ;
import static io.starling.node.command.CommandGroup.READ_FAST;
import static io.starling.node.command.KeyRange.ONE;

import io.starling.node.command.Command;
import io.starling.node.command.CommandGroup;
import io.starling.node.command.KeyRange;
import java.util.List;

/** The rows of the command table for bitmaps. */
public final class BitmapCommands {
  private static final CommandGroup BITMAP = new CommandGroup("bitmap");

  public static final List<Command> ROWS =
      List.of(
          BITMAP.row("setbit", 4, GROW, ONE, Bits::setbit).since("2.2.0", "Sets or clears a bit."),
          BITMAP.row("getbit", 3, READ_FAST, ONE, Bits::getbit).since("2.2.0", "Returns a bit."),
          BITMAP
              .row("bitcount", -2, READ, ONE, BitSearch::bitcount)
              .since("2.6.0", "Counts the ones in a range."),
          BITMAP
              .row("bitpos", -3, READ, ONE, BitSearch::bitpos)
              .since("2.8.7", "Finds the first one or zero in a range."),
          BITMAP
              .row("bitop", -4, GROW, new KeyRange(2, -1, 1), BitOperation::bitop)
              .since("2.6.0", "Stores a bitwise combination of strings."),
          BITMAP
              .row("bitfield", -2, GROW, ONE, BitFields::bitfield)
              .since("3.2.0", "Reads and changes integers at bit offsets."),
          BITMAP
              .row("bitfield_ro", -2, READ_FAST, ONE, BitFields::readOnly)
              .since("6.0.0", "Reads integers at bit offsets."));

  private BitmapCommands() {}
}
