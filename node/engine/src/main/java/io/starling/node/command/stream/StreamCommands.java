package io.starling.node.command.stream;

import static io.starling.node.command.CommandFlag.BLOCKING;
import static io.starling.node.command.CommandFlag.LOADING;
import static io.starling.node.command.CommandFlag.MOVABLEKEYS;
import static io.starling.node.command.CommandFlag.READONLY;
import static io.starling.node.command.CommandFlag.STALE;
import static io.starling.node.command.CommandFlag.WRITE;
import static io.starling.node.command.CommandGroup.EDIT;
import static io.starling.node.command.CommandGroup.EDIT_FAST;
import static io.starling.node.command.CommandGroup.GROW;
import static io.starling.node.command.CommandGroup.GROW_FAST;
import static io.starling.node.command.CommandGroup.READ;
import static io.starling.node.command.CommandGroup.READ_FAST;
import static io.starling.node.command.CommandGroup.flags;
import static io.starling.node.command.KeyRange.NONE;
import static io.starling.node.command.KeyRange.ONE;

import io.starling.node.command.Command;
import io.starling.node.command.CommandGroup;
import io.starling.node.command.ExecutionScope;
import io.starling.node.command.KeyRange;
import io.starling.node.command.argument.Ascii;
import java.util.Collections;
import java.util.List;

/** The rows of the command table for streams. */
public final class StreamCommands {
  private static final CommandGroup GROUP = new CommandGroup("stream");
  private static final KeyRange SECOND = new KeyRange(2, 2, 1);
  private static final KeyRange AFTER_STREAMS = new KeyRange(0, 0, 0, ReadOptions::keysOf);
  private static final ExecutionScope BY_CONNECTION = new ExecutionScope.ByConnection();

  private static final List<Command> XGROUP =
      List.of(
          GROUP
              .row("xgroup|create", -5, GROW, SECOND, GroupAdministration::create)
              .since("5.0.0", "Adds a group that reads the entries after an ID."),
          GROUP
              .row("xgroup|setid", -5, EDIT, SECOND, GroupAdministration::setId)
              .since("5.0.0", "Changes the ID after which a group reads."),
          GROUP
              .row("xgroup|destroy", 4, EDIT, SECOND, GroupAdministration::destroy)
              .since("5.0.0", "Removes a group with its consumers and pending entries."),
          GROUP
              .row("xgroup|createconsumer", 5, GROW, SECOND, GroupAdministration::createConsumer)
              .since("6.2.0", "Adds a consumer to a group."),
          GROUP
              .row("xgroup|delconsumer", 5, EDIT, SECOND, GroupAdministration::deleteConsumer)
              .since("5.0.0", "Removes a consumer with its pending entries."),
          GROUP
              .row("xgroup|help", 2, flags(LOADING, STALE), NONE, BY_CONNECTION)
              .since("5.0.0", "Lists the subcommands."));

  private static final List<Command> XINFO =
      List.of(
          GROUP
              .row("xinfo|stream", -3, READ, SECOND, StreamInfo::stream)
              .since("5.0.0", "Describes a stream."),
          GROUP
              .row("xinfo|groups", 3, READ, SECOND, StreamInfo::groups)
              .since("5.0.0", "Describes each group of a stream."),
          GROUP
              .row("xinfo|consumers", 4, READ, SECOND, StreamInfo::consumers)
              .since("5.0.0", "Describes each consumer of a group."),
          GROUP
              .row("xinfo|help", 2, flags(LOADING, STALE), NONE, BY_CONNECTION)
              .since("5.0.0", "Lists the subcommands."));

  public static final List<Command> ROWS =
      List.of(
          GROUP
              .row("xadd", -5, GROW_FAST, ONE, StreamWrites::xadd)
              .since("5.0.0", "Adds an entry at the end, and may trim the stream."),
          GROUP
              .row("xtrim", -4, EDIT, ONE, StreamWrites::xtrim)
              .since("5.0.0", "Removes the oldest entries."),
          GROUP
              .row("xdel", -3, EDIT_FAST, ONE, StreamWrites::xdel)
              .since("5.0.0", "Removes entries by ID."),
          GROUP
              .row("xsetid", -3, GROW_FAST, ONE, StreamWrites::xsetid)
              .since("5.0.0", "Sets the last generated ID and the counters."),
          GROUP
              .row("xlen", 2, READ_FAST, ONE, StreamReads::xlen)
              .since("5.0.0", "Counts the entries."),
          GROUP
              .row("xrange", -4, READ, ONE, StreamReads::xrange)
              .since("5.0.0", "Returns the entries between two IDs."),
          GROUP
              .row("xrevrange", -4, READ, ONE, StreamReads::xrevrange)
              .since("5.0.0", "Returns the entries between two IDs, newest first."),
          GROUP
              .row(
                  "xread",
                  -4,
                  flags(READONLY, BLOCKING, MOVABLEKEYS),
                  AFTER_STREAMS,
                  StreamReads::xread)
              .since("5.0.0", "Returns the entries after an ID, and may wait for them."),
          GROUP
              .row(
                  "xreadgroup",
                  -7,
                  flags(WRITE, BLOCKING, MOVABLEKEYS),
                  AFTER_STREAMS,
                  GroupRead::xreadgroup)
              .since("5.0.0", "Delivers entries to a consumer, and may wait for them."),
          GROUP
              .row("xack", -4, EDIT_FAST, ONE, PendingCommands::xack)
              .since("5.0.0", "Acknowledges pending entries."),
          GROUP
              .row("xpending", -3, READ, ONE, PendingCommands::xpending)
              .since("5.0.0", "Counts or lists a group's pending entries."),
          GROUP
              .row("xclaim", -6, EDIT_FAST, ONE, Claim::xclaim)
              .since("5.0.0", "Gives pending entries to another consumer."),
          GROUP
              .row("xautoclaim", -6, EDIT_FAST, ONE, Claim::xautoclaim)
              .since("6.2.0", "Finds idle pending entries and gives them to a consumer."),
          GROUP
              .row("xgroup", -2, Collections.emptySet(), NONE, BY_CONNECTION)
              .since("5.0.0", "Commands that manage consumer groups.")
              .with(XGROUP),
          GROUP
              .row("xinfo", -2, Collections.emptySet(), NONE, BY_CONNECTION)
              .since("5.0.0", "Commands that describe streams.")
              .with(XINFO));

  private StreamCommands() {}

  /** Whether a command is XREAD or XREADGROUP with BLOCK, which scripts may not call. */
  public static boolean hasBlockOption(List<byte[]> arguments) {
    byte[] name = arguments.getFirst();
    return (Ascii.spells(name, "xread") || Ascii.spells(name, "xreadgroup"))
        && ReadOptions.peek(arguments).filter(ReadOptions::blocks).isPresent();
  }
}
