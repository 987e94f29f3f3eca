package io.starling.node.command.dump;

import static io.starling.node.command.CommandFlag.ADMIN;
import static io.starling.node.command.CommandFlag.ALLOW_BUSY;
import static io.starling.node.command.CommandFlag.LOADING;
import static io.starling.node.command.CommandFlag.NOSCRIPT;
import static io.starling.node.command.CommandFlag.NO_ASYNC_LOADING;
import static io.starling.node.command.CommandFlag.NO_MULTI;
import static io.starling.node.command.CommandFlag.STALE;
import static io.starling.node.command.CommandFlags.READ_SLOW;
import static io.starling.node.command.CommandFlags.flags;
import static io.starling.node.command.Row.connection;
import static io.starling.node.command.Row.internal;
import static io.starling.node.command.spec.Keys.NO_KEYS;
import static io.starling.node.command.spec.Trait.LEVEL_ONE;
import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.node.command.Command;
import io.starling.node.command.CommandFlags;
import io.starling.node.command.CommandGroup;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.Reply;
import io.starling.storage.id.FeatureLevel;
import java.util.List;

/** The rows of the RDB export. */
public final class SnapshotCommands {
  private static final String BEGIN = "segment.snapshot";
  private static final CommandFlags STREAMING = flags(ADMIN, NOSCRIPT, NO_ASYNC_LOADING, NO_MULTI);

  public static final List<Command> ROWS =
      CommandGroup.SERVER.of(
          connection("sync", 1, STREAMING, NO_KEYS)
              .since("1.0.0", "Sends a snapshot of the cluster as an RDB file.")
              .noTips()
              .aclFromFlags()
              .traits(LEVEL_ONE),
          connection("psync", -3, STREAMING, NO_KEYS)
              .since("2.8.0", "Is refused: a cluster cannot feed a Redis replica.")
              .noTips()
              .aclFromFlags()
              .traits(LEVEL_ONE)
              .syntax("<replicationid> <offset:int>"),
          connection("replconf", -1, flags(ADMIN, NOSCRIPT, LOADING, STALE, ALLOW_BUSY), NO_KEYS)
              .since("3.0.0", "Chooses what SYNC sends.")
              .noTips()
              .aclFromFlags()
              .traits(LEVEL_ONE)
              .syntax("[(<option> <value>) ...]"),
          connection("loadhistory", 3, STREAMING, NO_KEYS)
              .since("7.0.0", "Restores the announced events or a load history of a backup.")
              .noTips()
              .aclFromFlags()
              .traits(LEVEL_ONE)
              .syntax("<subject> <payload>"));

  public static final List<Command> INTERNAL =
      CommandGroup.INTERNAL.of(internal(BEGIN, 2, READ_SLOW, SnapshotCommands::evaluate));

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
