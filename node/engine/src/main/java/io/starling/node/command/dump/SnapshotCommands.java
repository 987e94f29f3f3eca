package io.starling.node.command.dump;

import static io.starling.node.command.CommandFlag.ADMIN;
import static io.starling.node.command.CommandFlag.ALLOW_BUSY;
import static io.starling.node.command.CommandFlag.LOADING;
import static io.starling.node.command.CommandFlag.NOSCRIPT;
import static io.starling.node.command.CommandFlag.NO_ASYNC_LOADING;
import static io.starling.node.command.CommandFlag.NO_MULTI;
import static io.starling.node.command.CommandFlag.STALE;
import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.CommandGroup;
import io.starling.node.command.ExecutionScope;
import io.starling.node.command.KeyRange;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.Reply;
import io.starling.storage.id.FeatureLevel;
import java.util.List;
import java.util.Set;

/** The rows of the RDB export. */
public final class SnapshotCommands {
  private static final String BEGIN = "segment.snapshot";
  private static final CommandGroup GROUP = new CommandGroup("server");
  private static final ExecutionScope CONNECTION = new ExecutionScope.ByConnection();
  private static final Set<CommandFlag> STREAMING =
      CommandGroup.flags(ADMIN, NOSCRIPT, NO_ASYNC_LOADING, NO_MULTI);

  public static final List<Command> ROWS =
      List.of(
          GROUP
              .row("sync", 1, STREAMING, KeyRange.NONE, CONNECTION)
              .since("1.0.0", "Sends a snapshot of the cluster as an RDB file."),
          GROUP
              .row("psync", -3, STREAMING, KeyRange.NONE, CONNECTION)
              .since("2.8.0", "Is refused: a cluster cannot feed a Redis replica."),
          GROUP
              .row(
                  "replconf",
                  -1,
                  CommandGroup.flags(ADMIN, NOSCRIPT, LOADING, STALE, ALLOW_BUSY),
                  KeyRange.NONE,
                  CONNECTION)
              .since("3.0.0", "Chooses what SYNC sends."),
          GROUP
              .row("loadhistory", 3, STREAMING, KeyRange.NONE, CONNECTION)
              .since("7.0.0", "Restores the announced events or a load history of a backup."));

  public static final List<Command> INTERNAL =
      List.of(CommandGroup.internal(BEGIN, 2, CommandGroup.READ, SnapshotCommands::evaluate));

  private SnapshotCommands() {}

  /** The internal command that begins a segment's part of a snapshot. */
  public static List<byte[]> begin(long snapshot) {
    return List.of(BEGIN.getBytes(US_ASCII), Integers.format(snapshot));
  }

  private static Reply evaluate(SegmentView view, List<byte[]> arguments) {
    if (view.featureLevel() == FeatureLevel.STRINGS) {
      throw new RefusedException("a segment has not reached feature level 2 yet");
    }
    return view.primary().beginSnapshot(Integers.parse(arguments.get(1)));
  }
}
