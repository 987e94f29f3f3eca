package io.starling.node.command.hyperloglog;

import static io.starling.node.command.CommandFlags.GROW_FAST;
import static io.starling.node.command.CommandFlags.GROW_SLOW;
import static io.starling.node.command.CommandFlags.READ_SLOW;
import static io.starling.node.command.Row.row;
import static io.starling.node.command.spec.KeyUsage.INSERT;
import static io.starling.node.command.spec.KeyUsage.READ_AND_CACHE;
import static io.starling.node.command.spec.KeyUsage.READ_AND_INSERT;
import static io.starling.node.command.spec.Keys.allKeys;
import static io.starling.node.command.spec.Keys.destinationAndSources;
import static io.starling.node.command.spec.Keys.key;
import static io.starling.node.command.spec.ReplyExtent.SMALL;
import static io.starling.node.command.spec.Tip.NO_TIPS;

import io.starling.node.command.Command;
import io.starling.node.command.CommandGroup;
import io.starling.node.command.SegmentView;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.Key;
import java.util.List;

/** PFADD, PFCOUNT and PFMERGE. */
public final class HyperLogLogCommands {
  public static final List<Command> ROWS =
      CommandGroup.HYPERLOGLOG.of(
          row("pfadd", -2, GROW_FAST, key(INSERT), HyperLogLogCommands::pfadd)
              .since("2.8.9", "Adds elements to a HyperLogLog.")
              .reply(SMALL, NO_TIPS)
              .syntax("<key> [<element> ...]"),
          row("pfcount", -2, READ_SLOW, allKeys(READ_AND_CACHE), HyperLogLogCommands::pfcount)
              .since("2.8.9", "Estimates the number of distinct elements.")
              .reply(SMALL, NO_TIPS)
              .syntax("<key> ..."),
          row(
                  "pfmerge",
                  -2,
                  GROW_SLOW,
                  destinationAndSources(1, READ_AND_INSERT),
                  HyperLogLogCommands::pfmerge)
              .since("2.8.9", "Stores a union of HyperLogLogs.")
              .reply(SMALL, NO_TIPS)
              .syntax("<destkey:key> <sourcekey:key> ..."));

  private HyperLogLogCommands() {}

  private static Reply pfadd(SegmentView view, List<byte[]> arguments) {
    HyperLogLog sketch = new HyperLogLog(view, Key.of(arguments.get(1)));
    boolean changed = !sketch.exists();
    for (byte[] element : arguments.subList(2, arguments.size())) {
      changed |= sketch.add(element);
    }
    if (changed) {
      sketch.save();
    }
    return Reply.flag(changed);
  }

  private static Reply pfcount(SegmentView view, List<byte[]> arguments) {
    return Reply.number(union(view, arguments).estimate());
  }

  private static Reply pfmerge(SegmentView view, List<byte[]> arguments) {
    HyperLogLog destination = new HyperLogLog(view, Key.of(arguments.get(1)));
    destination.set(union(view, arguments));
    destination.save();
    return Reply.OK;
  }

  private static Registers union(SegmentView view, List<byte[]> arguments) {
    Registers registers = new Registers();
    for (byte[] key : arguments.subList(1, arguments.size())) {
      HyperLogLog sketch = new HyperLogLog(view, Key.of(key));
      view.countLookup(sketch.exists());
      sketch.mergeInto(registers);
    }
    return registers;
  }
}
