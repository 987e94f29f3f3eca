package io.starling.node.command;

import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Set;

/** An immutable set of flags as a bit mask: a request asks for a dozen of them on its way. */
public final class CommandFlags extends AbstractSet<CommandFlag> {
  private final long mask;

  CommandFlags(Set<CommandFlag> flags) {
    this.mask = flags.stream().mapToLong(CommandFlags::bit).sum();
  }

  @SuppressWarnings("EnumOrdinal") // The mask is neither stored nor sent.
  private static long bit(CommandFlag flag) {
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
