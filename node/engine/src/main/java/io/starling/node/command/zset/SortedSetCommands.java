package io.starling.node.command.zset;

import static io.starling.node.command.CommandFlag.BLOCKING;
import static io.starling.node.command.CommandFlag.FAST;
import static io.starling.node.command.CommandFlag.WRITE;
import static io.starling.node.command.CommandFlags.EDIT_FAST;
import static io.starling.node.command.CommandFlags.EDIT_SLOW;
import static io.starling.node.command.CommandFlags.GROW_FAST;
import static io.starling.node.command.CommandFlags.GROW_SLOW;
import static io.starling.node.command.CommandFlags.READ_FAST;
import static io.starling.node.command.CommandFlags.READ_SLOW;
import static io.starling.node.command.CommandFlags.flags;
import static io.starling.node.command.Row.row;
import static io.starling.node.command.spec.KeyUsage.INSPECT;
import static io.starling.node.command.spec.KeyUsage.OVERWRITE;
import static io.starling.node.command.spec.KeyUsage.READ;
import static io.starling.node.command.spec.KeyUsage.READ_AND_UPDATE;
import static io.starling.node.command.spec.KeyUsage.TAKE;
import static io.starling.node.command.spec.KeyUsage.TRIM;
import static io.starling.node.command.spec.KeyUsage.UPDATE;
import static io.starling.node.command.spec.Keys.countedKeys;
import static io.starling.node.command.spec.Keys.key;
import static io.starling.node.command.spec.Keys.keyRange;
import static io.starling.node.command.spec.Keys.twoKeys;
import static io.starling.node.command.spec.ReplyExtent.ALL_ELEMENTS;
import static io.starling.node.command.spec.ReplyExtent.BOUNDED_RANGE;
import static io.starling.node.command.spec.ReplyExtent.COUNT_ARGUMENT;
import static io.starling.node.command.spec.ReplyExtent.COUNT_OR_ONE;
import static io.starling.node.command.spec.ReplyExtent.ONE_ELEMENT;
import static io.starling.node.command.spec.ReplyExtent.RANK_OR_BOUNDED_RANGE;
import static io.starling.node.command.spec.ReplyExtent.RANK_RANGE;
import static io.starling.node.command.spec.ReplyExtent.SMALL;
import static io.starling.node.command.spec.ReplyExtent.UNKNOWN;
import static io.starling.node.command.spec.Tip.NO_TIPS;
import static io.starling.node.command.spec.Tip.OUTPUT_VARIES;

import io.starling.node.command.Command;
import io.starling.node.command.CommandFlags;
import io.starling.node.command.CommandGroup;
import io.starling.node.command.spec.BlockingForm;
import io.starling.node.command.spec.WriteKind;
import java.util.List;

/** The rows of the command table for sorted sets. */
public final class SortedSetCommands {
  private static final CommandFlags BLOCKING_POP = flags(WRITE, BLOCKING, FAST);

  public static final List<Command> ROWS =
      CommandGroup.SORTED_SET.of(
          row("zadd", -4, GROW_FAST, key(UPDATE), ScoreUpdate::zadd)
              .since("1.2.0", "Adds members or changes their scores.")
              .reply(SMALL, NO_TIPS)
              .writeKind(WriteKind.SORTED_SET_ADD)
              .syntax("<key> [NX|XX] [GT|LT] [CH] [INCR] (<score:float> <member>) ..."),
          row("zincrby", 4, GROW_FAST, key(READ_AND_UPDATE), ScoreUpdate::zincrby)
              .since("1.2.0", "Adds a number to a member's score.")
              .reply(SMALL, NO_TIPS)
              .writeKind(WriteKind.PLAIN)
              .syntax("<key> <increment:int> <member>"),
          row("zrem", -3, EDIT_FAST, key(TRIM), MemberCommands::zrem)
              .since("1.2.0", "Removes members.")
              .reply(SMALL, NO_TIPS)
              .writeKind(WriteKind.RELEASE)
              .syntax("<key> <member> ..."),
          row("zcard", 2, READ_FAST, key(INSPECT), MemberCommands::zcard)
              .since("1.2.0", "Counts the members.")
              .reply(SMALL, NO_TIPS)
              .syntax("<key>"),
          row("zscore", 3, READ_FAST, key(READ), MemberCommands::zscore)
              .since("1.2.0", "Returns a member's score.")
              .reply(SMALL, NO_TIPS)
              .syntax("<key> <member>"),
          row("zmscore", -3, READ_FAST, key(READ), MemberCommands::zmscore)
              .since("6.2.0", "Returns the scores of several members.")
              .reply(SMALL, NO_TIPS)
              .syntax("<key> <member> ..."),
          row("zrank", -3, READ_FAST, key(READ), MemberCommands::zrank)
              .since("2.0.0", "Returns a member's rank, from the lowest score.")
              .reply(SMALL, NO_TIPS)
              .syntax("<key> <member> [WITHSCORE]"),
          row("zrevrank", -3, READ_FAST, key(READ), MemberCommands::zrevrank)
              .since("2.0.0", "Returns a member's rank, from the highest score.")
              .reply(SMALL, NO_TIPS)
              .syntax("<key> <member> [WITHSCORE]"),
          row("zrandmember", -2, READ_SLOW, key(READ), MemberCommands::zrandmember)
              .since("6.2.0", "Returns random members.")
              .reply(COUNT_ARGUMENT, OUTPUT_VARIES)
              .syntax("<key> [<count:int> [WITHSCORES]]"),
          row("zscan", -3, READ_SLOW, key(READ), MemberCommands::zscan)
              .since("2.8.0", "Iterates over members and scores with a cursor.")
              .reply(COUNT_OR_ONE, OUTPUT_VARIES)
              .syntax("<key> <cursor:int> [MATCH <pattern>] [COUNT <count:int>] [NOSCORES]"),
          row("zcount", 4, READ_FAST, key(READ), RangeKind.SCORE::count)
              .since("2.0.0", "Counts the members between two scores.")
              .reply(SMALL, NO_TIPS)
              .syntax("<key> <min:float> <max:float>"),
          row("zlexcount", 4, READ_FAST, key(READ), RangeKind.LEX::count)
              .since("2.8.9", "Counts the members between two strings.")
              .reply(SMALL, NO_TIPS)
              .syntax("<key> <min> <max>"),
          row("zrange", -4, READ_SLOW, key(READ), RangeQuery::zrange)
              .since("1.2.0", "Returns the members between two ranks, scores or strings.")
              .reply(RANK_OR_BOUNDED_RANGE, NO_TIPS)
              .syntax(
                  "<key> <start> <stop> [BYSCORE|BYLEX] [REV] [LIMIT <offset:int>"
                      + " <count:int>] [WITHSCORES]"),
          row("zrangestore", -5, GROW_SLOW, twoKeys(OVERWRITE, READ), RangeQuery::zrangestore)
              .since("6.2.0", "Copies a range of members to a key.")
              .reply(SMALL, NO_TIPS)
              .writeKind(WriteKind.PLAIN)
              .syntax(
                  "<dst:key> <src:key> <min> <max> [BYSCORE|BYLEX] [REV] [LIMIT <offset:int>"
                      + " <count:int>]"),
          row("zrangebyscore", -4, READ_SLOW, key(READ), RangeQuery.ascending(RangeKind.SCORE))
              .since("1.0.5", "Returns the members between two scores.")
              .reply(BOUNDED_RANGE, NO_TIPS)
              .syntax(
                  "<key> <min:float> <max:float> [WITHSCORES] [LIMIT <offset:int>"
                      + " <count:int>]"),
          row("zrangebylex", -4, READ_SLOW, key(READ), RangeQuery.ascending(RangeKind.LEX))
              .since("2.8.9", "Returns the members between two strings.")
              .reply(BOUNDED_RANGE, NO_TIPS)
              .syntax("<key> <min> <max> [LIMIT <offset:int> <count:int>]"),
          row("zrevrange", -4, READ_SLOW, key(READ), RangeQuery.descending(RangeKind.RANK))
              .since("1.2.0", "Returns the members between two ranks, highest first.")
              .reply(RANK_RANGE, NO_TIPS)
              .syntax("<key> <start:int> <stop:int> [WITHSCORES]"),
          row("zrevrangebyscore", -4, READ_SLOW, key(READ), RangeQuery.descending(RangeKind.SCORE))
              .since("2.2.0", "Returns the members between two scores, highest first.")
              .reply(BOUNDED_RANGE, NO_TIPS)
              .syntax(
                  "<key> <max:float> <min:float> [WITHSCORES] [LIMIT <offset:int>"
                      + " <count:int>]"),
          row("zrevrangebylex", -4, READ_SLOW, key(READ), RangeQuery.descending(RangeKind.LEX))
              .since("2.8.9", "Returns the members between two strings, highest first.")
              .reply(BOUNDED_RANGE, NO_TIPS)
              .syntax("<key> <max> <min> [LIMIT <offset:int> <count:int>]"),
          row("zremrangebyrank", 4, EDIT_SLOW, key(TRIM), RangeKind.RANK::remove)
              .since("2.0.0", "Removes the members between two ranks.")
              .reply(SMALL, NO_TIPS)
              .writeKind(WriteKind.RELEASE)
              .syntax("<key> <start:int> <stop:int>"),
          row("zremrangebyscore", 4, EDIT_SLOW, key(TRIM), RangeKind.SCORE::remove)
              .since("1.2.0", "Removes the members between two scores.")
              .reply(SMALL, NO_TIPS)
              .writeKind(WriteKind.RELEASE)
              .syntax("<key> <min:float> <max:float>"),
          row("zremrangebylex", 4, EDIT_SLOW, key(TRIM), RangeKind.LEX::remove)
              .since("2.8.9", "Removes the members between two strings.")
              .reply(SMALL, NO_TIPS)
              .writeKind(WriteKind.RELEASE)
              .syntax("<key> <min> <max>"),
          row("zpopmin", -2, EDIT_FAST, key(TAKE), ScoreEnd.MIN::pop)
              .since("5.0.0", "Takes the members with the lowest scores.")
              .reply(COUNT_ARGUMENT, NO_TIPS)
              .writeKind(WriteKind.RELEASE)
              .syntax("<key> [<count:int>]"),
          row("zpopmax", -2, EDIT_FAST, key(TAKE), ScoreEnd.MAX::pop)
              .since("5.0.0", "Takes the members with the highest scores.")
              .reply(COUNT_ARGUMENT, NO_TIPS)
              .writeKind(WriteKind.RELEASE)
              .syntax("<key> [<count:int>]"),
          row("zmpop", -4, EDIT_SLOW, countedKeys(1, TAKE), ScoreEnd::zmpop)
              .since("7.0.0", "Takes members from the first sorted set that has any.")
              .reply(COUNT_OR_ONE, NO_TIPS)
              .writeKind(WriteKind.RELEASE)
              .syntax("<numkeys:int> <key> ... (MIN|MAX) [COUNT <count:int>]"),
          row("bzpopmin", -3, BLOCKING_POP, keyRange(1, -2, 1, TAKE), ScoreEnd.MIN::blockingPop)
              .since("5.0.0", "Takes the member with the lowest score, or waits for one.")
              .reply(ONE_ELEMENT, NO_TIPS)
              .writeKind(WriteKind.RELEASE)
              .blocks(BlockingForm.POP)
              .syntax("<key> ... <timeout:float>"),
          row("bzpopmax", -3, BLOCKING_POP, keyRange(1, -2, 1, TAKE), ScoreEnd.MAX::blockingPop)
              .since("5.0.0", "Takes the member with the highest score, or waits for one.")
              .reply(ONE_ELEMENT, NO_TIPS)
              .writeKind(WriteKind.RELEASE)
              .blocks(BlockingForm.POP)
              .syntax("<key> ... <timeout:float>"),
          row("bzmpop", -5, flags(WRITE, BLOCKING), countedKeys(2, TAKE), ScoreEnd::bzmpop)
              .since("7.0.0", "Takes members from the first sorted set that has any, or waits.")
              .reply(COUNT_OR_ONE, NO_TIPS)
              .writeKind(WriteKind.RELEASE)
              .blocks(BlockingForm.COUNTED_POP)
              .syntax("<timeout:float> <numkeys:int> <key> ... (MIN|MAX) [COUNT <count:int>]"),
          row("zunion", -3, READ_SLOW, countedKeys(1, READ), SortedSetOperation.UNION::read)
              .since("6.2.0", "Returns the members that are in any input.")
              .reply(ALL_ELEMENTS, NO_TIPS)
              .syntax(
                  "<numkeys:int> <key> ... [WEIGHTS <weight:int> ...] [AGGREGATE"
                      + " (SUM|MIN|MAX)] [WITHSCORES]"),
          row("zinter", -3, READ_SLOW, countedKeys(1, READ), SortedSetOperation.INTERSECTION::read)
              .since("6.2.0", "Returns the members that are in every input.")
              .reply(UNKNOWN, NO_TIPS)
              .syntax(
                  "<numkeys:int> <key> ... [WEIGHTS <weight:int> ...] [AGGREGATE"
                      + " (SUM|MIN|MAX)] [WITHSCORES]"),
          row("zdiff", -3, READ_SLOW, countedKeys(1, READ), SortedSetOperation.DIFFERENCE::read)
              .since("6.2.0", "Returns the members that are only in the first input.")
              .reply(UNKNOWN, NO_TIPS)
              .syntax("<numkeys:int> <key> ... [WITHSCORES]"),
          row("zintercard", -3, READ_SLOW, countedKeys(1, READ), SortedSetOperation::zintercard)
              .since("7.0.0", "Counts the members that are in every input.")
              .reply(SMALL, NO_TIPS)
              .syntax("<numkeys:int> <key> ... [LIMIT <limit:int>]"),
          row(
                  "zunionstore",
                  -4,
                  GROW_SLOW,
                  key(OVERWRITE).andCounted(2, READ),
                  SortedSetOperation.UNION::store)
              .since("2.0.0", "Stores the members that are in any input.")
              .reply(SMALL, NO_TIPS)
              .writeKind(WriteKind.PLAIN)
              .syntax(
                  "<destination:key> <numkeys:int> <key> ... [WEIGHTS <weight:int> ...]"
                      + " [AGGREGATE (SUM|MIN|MAX)]"),
          row(
                  "zinterstore",
                  -4,
                  GROW_SLOW,
                  key(OVERWRITE).andCounted(2, READ),
                  SortedSetOperation.INTERSECTION::store)
              .since("2.0.0", "Stores the members that are in every input.")
              .reply(SMALL, NO_TIPS)
              .writeKind(WriteKind.PLAIN)
              .syntax(
                  "<destination:key> <numkeys:int> <key> ... [WEIGHTS <weight:int> ...]"
                      + " [AGGREGATE (SUM|MIN|MAX)]"),
          row(
                  "zdiffstore",
                  -4,
                  GROW_SLOW,
                  key(OVERWRITE).andCounted(2, READ),
                  SortedSetOperation.DIFFERENCE::store)
              .since("6.2.0", "Stores the members that are only in the first input.")
              .reply(SMALL, NO_TIPS)
              .writeKind(WriteKind.PLAIN)
              .syntax("<destination:key> <numkeys:int> <key> ..."));

  private SortedSetCommands() {}
}
