package io.starling.node.command.stream;

import static io.starling.node.command.CommandFlag.BLOCKING;
import static io.starling.node.command.CommandFlag.READONLY;
import static io.starling.node.command.CommandFlag.WRITE;
import static io.starling.node.command.CommandFlags.ANY_TIME;
import static io.starling.node.command.CommandFlags.EDIT_FAST;
import static io.starling.node.command.CommandFlags.EDIT_SLOW;
import static io.starling.node.command.CommandFlags.GROW_FAST;
import static io.starling.node.command.CommandFlags.GROW_SLOW;
import static io.starling.node.command.CommandFlags.READ_FAST;
import static io.starling.node.command.CommandFlags.READ_SLOW;
import static io.starling.node.command.CommandFlags.flags;
import static io.starling.node.command.Row.container;
import static io.starling.node.command.Row.local;
import static io.starling.node.command.Row.row;
import static io.starling.node.command.spec.KeyUsage.INSERT;
import static io.starling.node.command.spec.KeyUsage.INSPECT;
import static io.starling.node.command.spec.KeyUsage.READ;
import static io.starling.node.command.spec.KeyUsage.TRIM;
import static io.starling.node.command.spec.KeyUsage.UPDATE;
import static io.starling.node.command.spec.Keys.key;
import static io.starling.node.command.spec.Keys.keyAt;
import static io.starling.node.command.spec.Keys.parsedKeys;
import static io.starling.node.command.spec.ReplyExtent.BOUNDED_RANGE;
import static io.starling.node.command.spec.ReplyExtent.SMALL;
import static io.starling.node.command.spec.ReplyExtent.UNKNOWN;
import static io.starling.node.command.spec.Tip.NO_TIPS;
import static io.starling.node.command.spec.Tip.OUTPUT_VARIES;

import io.starling.node.command.Command;
import io.starling.node.command.CommandGroup;
import io.starling.node.command.Row;
import io.starling.node.command.spec.BlockingForm;
import io.starling.node.command.spec.KeySpec;
import io.starling.node.command.spec.Keys;
import io.starling.node.command.spec.WriteKind;
import java.util.List;

/** The rows of the command table for streams. */
public final class StreamCommands {
  public static final List<Command> ROWS =
      CommandGroup.STREAM.of(
          row("xadd", -5, GROW_FAST, key(UPDATE), StreamWrites::xadd)
              .since("5.0.0", "Adds an entry at the end, and may trim the stream.")
              .reply(SMALL, OUTPUT_VARIES)
              .writeKind(WriteKind.STREAM_ADD)
              .syntax(
                  "<key> [NOMKSTREAM] [(MAXLEN|MINID) [=|~] <threshold> [LIMIT <count:int>]]"
                      + " (*|<id>) (<field> <value>) ..."),
          row("xtrim", -4, EDIT_SLOW, key(TRIM), StreamWrites::xtrim)
              .since("5.0.0", "Removes the oldest entries.")
              .reply(SMALL, OUTPUT_VARIES)
              .writeKind(WriteKind.RELEASE)
              .syntax("<key> (MAXLEN|MINID) [=|~] <threshold> [LIMIT <count:int>]"),
          row("xdel", -3, EDIT_FAST, key(TRIM), StreamWrites::xdel)
              .since("5.0.0", "Removes entries by ID.")
              .reply(SMALL, NO_TIPS)
              .writeKind(WriteKind.RELEASE)
              .syntax("<key> <id> ..."),
          row("xdelex", -5, EDIT_FAST, key(TRIM), ReferenceRule::xdelex)
              .since("8.2.0", "Removes entries with regard to the consumer groups.")
              .reply(SMALL, NO_TIPS)
              .writeKind(WriteKind.RELEASE)
              .syntax("<key> [KEEPREF|DELREF|ACKED] IDS <numids:int> <id> ..."),
          row("xackdel", -6, EDIT_FAST, key(TRIM), ReferenceRule::xackdel)
              .since("8.2.0", "Acknowledges pending entries and removes them.")
              .reply(SMALL, NO_TIPS)
              .writeKind(WriteKind.RELEASE)
              .syntax("<key> <group> [KEEPREF|DELREF|ACKED] IDS <numids:int> <id> ..."),
          row("xsetid", -3, GROW_FAST, key(UPDATE), StreamWrites::xsetid)
              .since("5.0.0", "Sets the last generated ID and the counters.")
              .reply(SMALL, NO_TIPS)
              .writeKind(WriteKind.PLAIN)
              .syntax(
                  "<key> <last-id> [ENTRIESADDED <entries-added:int>] [MAXDELETEDID"
                      + " <max-deleted-entry-id>]"),
          row("xlen", 2, READ_FAST, key(INSPECT), StreamReads::xlen)
              .since("5.0.0", "Counts the entries.")
              .reply(SMALL, NO_TIPS)
              .syntax("<key>"),
          row("xrange", -4, READ_SLOW, key(READ), StreamReads::xrange)
              .since("5.0.0", "Returns the entries between two IDs.")
              .reply(BOUNDED_RANGE, NO_TIPS)
              .syntax("<key> <start> <end> [COUNT <count:int>]"),
          row("xrevrange", -4, READ_SLOW, key(READ), StreamReads::xrevrange)
              .since("5.0.0", "Returns the entries between two IDs, newest first.")
              .reply(BOUNDED_RANGE, NO_TIPS)
              .syntax("<key> <end> <start> [COUNT <count:int>]"),
          row("xread", -4, flags(READONLY, BLOCKING), streams(1), StreamReads::xread)
              .since("5.0.0", "Returns the entries after an ID, and may wait for them.")
              .reply(UNKNOWN, NO_TIPS)
              .blocks(BlockingForm.STREAM_READ)
              .syntax("[COUNT <count:int>] [BLOCK <milliseconds:int>] STREAMS <key> ... <id> ..."),
          row("xreadgroup", -7, flags(WRITE, BLOCKING), streams(4), GroupRead::xreadgroup)
              .since("5.0.0", "Delivers entries to a consumer, and may wait for them.")
              .reply(UNKNOWN, NO_TIPS)
              .blocks(BlockingForm.GROUP_READ)
              .syntax(
                  "GROUP <group> <consumer> [COUNT <count:int>] [BLOCK <milliseconds:int>]"
                      + " [NOACK] STREAMS <key> ... <id> ..."),
          row("xack", -4, EDIT_FAST, key(UPDATE), PendingCommands::xack)
              .since("5.0.0", "Acknowledges pending entries.")
              .reply(SMALL, NO_TIPS)
              .writeKind(WriteKind.RELEASE)
              .syntax("<key> <group> <id> ..."),
          row("xpending", -3, READ_SLOW, key(READ), PendingCommands::xpending)
              .since("5.0.0", "Counts or lists a group's pending entries.")
              .reply(UNKNOWN, OUTPUT_VARIES)
              .syntax(
                  "<key> <group> [[IDLE <min-idle-time:int>] <start> <end> <count:int>"
                      + " [<consumer>]]"),
          row("xclaim", -6, EDIT_FAST, key(UPDATE), Claim::xclaim)
              .since("5.0.0", "Gives pending entries to another consumer.")
              .reply(UNKNOWN, OUTPUT_VARIES)
              .syntax(
                  "<key> <group> <consumer> <min-idle-time> <id> ... [IDLE <ms:int>] [TIME"
                      + " <unix-time-milliseconds:int>] [RETRYCOUNT <count:int>] [FORCE] [JUSTID]"
                      + " [LASTID <id>]"),
          row("xautoclaim", -6, EDIT_FAST, key(TRIM), Claim::xautoclaim)
              .since("6.2.0", "Finds idle pending entries and gives them to a consumer.")
              .reply(UNKNOWN, OUTPUT_VARIES)
              .syntax(
                  "<key> <group> <consumer> <min-idle-time> <start> [COUNT <count:int>]"
                      + " [JUSTID]"),
          container("xgroup", xgroupSubcommands())
              .since("5.0.0", "Commands that manage consumer groups."),
          container("xinfo", xinfoSubcommands()).since("5.0.0", "Commands that describe streams."));

  private StreamCommands() {}

  private static Row[] xgroupSubcommands() {
    return new Row[] {
      row("xgroup|create", -5, GROW_SLOW, keyAt(2, INSERT), GroupAdministration::create)
          .since("5.0.0", "Adds a group that reads the entries after an ID.")
          .reply(SMALL, NO_TIPS)
          .syntax("<key> <group> <id|$> [MKSTREAM] [ENTRIESREAD <count>]")
          .writeKind(WriteKind.PLAIN),
      row("xgroup|setid", -5, EDIT_SLOW, keyAt(2, UPDATE), GroupAdministration::setId)
          .since("5.0.0", "Changes the ID after which a group reads.")
          .reply(SMALL, NO_TIPS)
          .syntax("<key> <group> <id|$> [ENTRIESREAD <count>]"),
      row("xgroup|destroy", 4, EDIT_SLOW, keyAt(2, TRIM), GroupAdministration::destroy)
          .since("5.0.0", "Removes a group with its consumers and pending entries.")
          .reply(SMALL, NO_TIPS)
          .syntax("<key> <group>"),
      row(
              "xgroup|createconsumer",
              5,
              GROW_SLOW,
              keyAt(2, INSERT),
              GroupAdministration::createConsumer)
          .since("6.2.0", "Adds a consumer to a group.")
          .reply(SMALL, NO_TIPS)
          .syntax("<key> <group> <consumer>")
          .writeKind(WriteKind.PLAIN),
      row("xgroup|delconsumer", 5, EDIT_SLOW, keyAt(2, TRIM), GroupAdministration::deleteConsumer)
          .since("5.0.0", "Removes a consumer with its pending entries.")
          .reply(SMALL, NO_TIPS)
          .syntax("<key> <group> <consumer>"),
      local("xgroup|help", 2, ANY_TIME).since("5.0.0", "Lists the subcommands.").noTips()
    };
  }

  private static Row[] xinfoSubcommands() {
    return new Row[] {
      row("xinfo|stream", -3, READ_SLOW, keyAt(2, READ), StreamInfo::stream)
          .since("5.0.0", "Describes a stream.")
          .reply(UNKNOWN, NO_TIPS)
          .syntax("<key> [FULL [COUNT <count>]]"),
      row("xinfo|groups", 3, READ_SLOW, keyAt(2, READ), StreamInfo::groups)
          .since("5.0.0", "Describes each group of a stream.")
          .reply(UNKNOWN, NO_TIPS)
          .syntax("<key>"),
      row("xinfo|consumers", 4, READ_SLOW, keyAt(2, READ), StreamInfo::consumers)
          .since("5.0.0", "Describes each consumer of a group.")
          .reply(UNKNOWN, OUTPUT_VARIES)
          .syntax("<key> <group>"),
      local("xinfo|help", 2, ANY_TIME).since("5.0.0", "Lists the subcommands.").noTips()
    };
  }

  private static Keys streams(int firstOption) {
    return parsedKeys(ReadOptions::keysOf, KeySpec.halfAfterKeyword("STREAMS", firstOption, READ));
  }
}
