package io.starling.node.command.keyspace;

import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Ascii;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.paged.PageExtent;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.segment.EntrySize;
import java.util.List;

/** {@code MEMORY USAGE key [SAMPLES count]}: what a key counts towards {@code maxmemory}. */
final class MemoryUsage {
  private static final int KEY = 2;
  private static final int OPTION = 3;

  private MemoryUsage() {}

  static Reply usage(SegmentView view, List<byte[]> arguments) {
    checkOptions(arguments);
    Key key = Key.of(arguments.get(KEY));
    EntryHeader header = view.header(key);
    if (header == null) {
      return Reply.NIL;
    }
    Entry head = header.isPaged() ? view.get(key) : null;
    return Reply.number(
        EntrySize.of(key, header)
            + (head == null ? 0 : PageExtent.ofHead(head.value()).memoryBytes()));
  }

  /**
   * The head knows the size of its pages, so nothing is sampled; the option is checked all the
   * same.
   */
  private static void checkOptions(List<byte[]> arguments) {
    if (arguments.size() == KEY + 1) {
      return;
    }
    if (arguments.size() != OPTION + 2 || !Ascii.spells(arguments.get(OPTION), "samples")) {
      throw new RefusedException("syntax error");
    }
    if (Integers.parse(arguments.get(OPTION + 1)) < 0) {
      throw new RefusedException("syntax error");
    }
  }
}
