package io.starling.node.command;

import static io.starling.node.command.CommandFlag.DENYOOM;
import static io.starling.node.command.CommandFlag.FAST;
import static io.starling.node.command.CommandFlag.LOADING;
import static io.starling.node.command.CommandFlag.READONLY;
import static io.starling.node.command.CommandFlag.STALE;
import static io.starling.node.command.CommandFlag.WRITE;

import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Iterator;

/** An immutable set of flags as a bit mask: a request asks for a dozen of them on its way. */
public final class CommandFlags extends AbstractSet<CommandFlag> {
  public static final CommandFlags NO_FLAGS = flags();

  public static final CommandFlags READ_SLOW = flags(READONLY);
  public static final CommandFlags READ_FAST = flags(READONLY, FAST);

  /** A write that needs no more memory. */
  public static final CommandFlags EDIT_SLOW = flags(WRITE);

  public static final CommandFlags EDIT_FAST = flags(WRITE, FAST);

  /** A write that may need more memory. */
  public static final CommandFlags GROW_SLOW = flags(WRITE, DENYOOM);

  public static final CommandFlags GROW_FAST = flags(WRITE, DENYOOM, FAST);

  /** Allowed in every state of the node. */
  public static final CommandFlags ANY_TIME = flags(LOADING, STALE);

  final long mask;

  private CommandFlags(long mask) {
    this.mask = mask;
  }

  public static CommandFlags flags(CommandFlag... flags) {
    return new CommandFlags(0).and(flags);
  }

  /** These flags and some more. */
  public CommandFlags and(CommandFlag... more) {
    long all = mask;
    for (CommandFlag flag : more) {
      all |= bit(flag);
    }
    return new CommandFlags(all);
  }

  @SuppressWarnings("EnumOrdinal") // The mask is neither stored nor sent.
  static long bit(CommandFlag flag) {
    return 1L << flag.ordinal();
  }

  boolean has(CommandFlag flag) {
    return (mask & bit(flag)) != 0;
  }

  @Override
  public Iterator<CommandFlag> iterator() {
    return Arrays.stream(CommandFlag.values()).filter(this::has).iterator();
  }

  @Override
  public int size() {
    return Long.bitCount(mask);
  }
}
