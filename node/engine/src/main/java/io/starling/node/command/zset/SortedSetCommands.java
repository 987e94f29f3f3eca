package io.starling.node.command.zset;

import static io.starling.node.command.CommandFlag.BLOCKING;
import static io.starling.node.command.CommandFlag.DENYOOM;
import static io.starling.node.command.CommandFlag.FAST;
import static io.starling.node.command.CommandFlag.MOVABLEKEYS;
import static io.starling.node.command.CommandFlag.NOSCRIPT;
import static io.starling.node.command.CommandFlag.READONLY;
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
import static io.starling.node.command.KeyRange.TWO;

import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.CommandGroup;
import io.starling.node.command.KeyRange;
import java.util.List;
import java.util.Set;

/** The rows of the command table for sorted sets. */
public final class SortedSetCommands {
  private static final CommandGroup GROUP = new CommandGroup("sorted-set");
  private static final KeyRange ALL_BUT_LAST = new KeyRange(1, -2, 1);
  private static final KeyRange COUNTED = NONE.andCountedAt(1);
  private static final KeyRange ONE_AND_COUNTED = ONE.andCountedAt(2);
  private static final Set<CommandFlag> COMBINE = flags(READONLY, MOVABLEKEYS);
  private static final Set<CommandFlag> STORE = flags(WRITE, DENYOOM, MOVABLEKEYS);
  private static final Set<CommandFlag> BLOCKING_POP = flags(WRITE, NOSCRIPT, BLOCKING, FAST);

  public static final List<Command> ROWS =
      List.of(
          GROUP
              .row("zadd", -4, GROW_FAST, ONE, ScoreUpdate::zadd)
              .since("1.2.0", "Adds members or changes their scores."),
          GROUP
              .row("zincrby", 4, GROW_FAST, ONE, ScoreUpdate::zincrby)
              .since("1.2.0", "Adds a number to a member's score."),
          GROUP
              .row("zrem", -3, EDIT_FAST, ONE, MemberCommands::zrem)
              .since("1.2.0", "Removes members."),
          GROUP
              .row("zcard", 2, READ_FAST, ONE, MemberCommands::zcard)
              .since("1.2.0", "Counts the members."),
          GROUP
              .row("zscore", 3, READ_FAST, ONE, MemberCommands::zscore)
              .since("1.2.0", "Returns a member's score."),
          GROUP
              .row("zmscore", -3, READ_FAST, ONE, MemberCommands::zmscore)
              .since("6.2.0", "Returns the scores of several members."),
          GROUP
              .row("zrank", 3, READ_FAST, ONE, MemberCommands::zrank)
              .since("2.0.0", "Returns a member's rank, from the lowest score."),
          GROUP
              .row("zrevrank", 3, READ_FAST, ONE, MemberCommands::zrevrank)
              .since("2.0.0", "Returns a member's rank, from the highest score."),
          GROUP
              .row("zrandmember", -2, READ, ONE, MemberCommands::zrandmember)
              .since("6.2.0", "Returns random members."),
          GROUP
              .row("zscan", -3, READ, ONE, MemberCommands::zscan)
              .since("2.8.0", "Iterates over members and scores with a cursor."),
          GROUP
              .row("zcount", 4, READ_FAST, ONE, RangeKind.SCORE::count)
              .since("2.0.0", "Counts the members between two scores."),
          GROUP
              .row("zlexcount", 4, READ_FAST, ONE, RangeKind.LEX::count)
              .since("2.8.9", "Counts the members between two strings."),
          GROUP
              .row("zrange", -4, READ, ONE, RangeQuery::zrange)
              .since("1.2.0", "Returns the members between two ranks, scores or strings."),
          GROUP
              .row("zrangestore", -5, GROW, TWO, RangeQuery::zrangestore)
              .since("6.2.0", "Copies a range of members to a key."),
          GROUP
              .row("zrangebyscore", -4, READ, ONE, RangeQuery.ascending(RangeKind.SCORE))
              .since("1.0.5", "Returns the members between two scores."),
          GROUP
              .row("zrangebylex", -4, READ, ONE, RangeQuery.ascending(RangeKind.LEX))
              .since("2.8.9", "Returns the members between two strings."),
          GROUP
              .row("zrevrange", -4, READ, ONE, RangeQuery.descending(RangeKind.RANK))
              .since("1.2.0", "Returns the members between two ranks, highest first."),
          GROUP
              .row("zrevrangebyscore", -4, READ, ONE, RangeQuery.descending(RangeKind.SCORE))
              .since("2.2.0", "Returns the members between two scores, highest first."),
          GROUP
              .row("zrevrangebylex", -4, READ, ONE, RangeQuery.descending(RangeKind.LEX))
              .since("2.8.9", "Returns the members between two strings, highest first."),
          GROUP
              .row("zremrangebyrank", 4, EDIT, ONE, RangeKind.RANK::remove)
              .since("2.0.0", "Removes the members between two ranks."),
          GROUP
              .row("zremrangebyscore", 4, EDIT, ONE, RangeKind.SCORE::remove)
              .since("1.2.0", "Removes the members between two scores."),
          GROUP
              .row("zremrangebylex", 4, EDIT, ONE, RangeKind.LEX::remove)
              .since("2.8.9", "Removes the members between two strings."),
          GROUP
              .row("zpopmin", -2, EDIT_FAST, ONE, ScoreEnd.MIN::pop)
              .since("5.0.0", "Takes the members with the lowest scores."),
          GROUP
              .row("zpopmax", -2, EDIT_FAST, ONE, ScoreEnd.MAX::pop)
              .since("5.0.0", "Takes the members with the highest scores."),
          GROUP
              .row("zmpop", -4, flags(WRITE, MOVABLEKEYS), COUNTED, ScoreEnd::zmpop)
              .since("7.0.0", "Takes members from the first sorted set that has any."),
          GROUP
              .row("bzpopmin", -3, BLOCKING_POP, ALL_BUT_LAST, ScoreEnd.MIN::blockingPop)
              .since("5.0.0", "Takes the member with the lowest score, or waits for one."),
          GROUP
              .row("bzpopmax", -3, BLOCKING_POP, ALL_BUT_LAST, ScoreEnd.MAX::blockingPop)
              .since("5.0.0", "Takes the member with the highest score, or waits for one."),
          GROUP
              .row(
                  "bzmpop",
                  -5,
                  flags(WRITE, BLOCKING, MOVABLEKEYS),
                  NONE.andCountedAt(2),
                  ScoreEnd::bzmpop)
              .since("7.0.0", "Takes members from the first sorted set that has any, or waits."),
          GROUP
              .row("zunion", -3, COMBINE, COUNTED, SortedSetOperation.UNION::read)
              .since("6.2.0", "Returns the members that are in any input."),
          GROUP
              .row("zinter", -3, COMBINE, COUNTED, SortedSetOperation.INTERSECTION::read)
              .since("6.2.0", "Returns the members that are in every input."),
          GROUP
              .row("zdiff", -3, COMBINE, COUNTED, SortedSetOperation.DIFFERENCE::read)
              .since("6.2.0", "Returns the members that are only in the first input."),
          GROUP
              .row("zintercard", -3, COMBINE, COUNTED, SortedSetOperation::zintercard)
              .since("7.0.0", "Counts the members that are in every input."),
          GROUP
              .row("zunionstore", -4, STORE, ONE_AND_COUNTED, SortedSetOperation.UNION::store)
              .since("2.0.0", "Stores the members that are in any input."),
          GROUP
              .row(
                  "zinterstore", -4, STORE, ONE_AND_COUNTED, SortedSetOperation.INTERSECTION::store)
              .since("2.0.0", "Stores the members that are in every input."),
          GROUP
              .row("zdiffstore", -4, STORE, ONE_AND_COUNTED, SortedSetOperation.DIFFERENCE::store)
              .since("6.2.0", "Stores the members that are only in the first input."));

  private SortedSetCommands() {}
}
