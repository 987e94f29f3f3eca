package io.starling.node.command.hyperloglog;

import io.starling.node.command.Command;
import io.starling.node.command.CommandGroup;
import io.starling.node.command.KeyRange;
import io.starling.node.command.SegmentView;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.Key;
import java.util.List;

/** PFADD, PFCOUNT and PFMERGE. */
public final class HyperLogLogCommands {
  private static final CommandGroup GROUP = new CommandGroup("hyperloglog");

  public static final List<Command> ROWS =
      List.of(
          GROUP
              .row("pfadd", -2, CommandGroup.GROW_FAST, KeyRange.ONE, HyperLogLogCommands::pfadd)
              .since("2.8.9", "Adds elements to a HyperLogLog."),
          GROUP
              .row("pfcount", -2, CommandGroup.READ, KeyRange.ALL, HyperLogLogCommands::pfcount)
              .since("2.8.9", "Estimates the number of distinct elements."),
          GROUP
              .row("pfmerge", -2, CommandGroup.GROW, KeyRange.ALL, HyperLogLogCommands::pfmerge)
              .since("2.8.9", "Stores a union of HyperLogLogs."));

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
