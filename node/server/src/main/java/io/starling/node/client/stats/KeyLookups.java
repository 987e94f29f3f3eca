package io.starling.node.client.stats;

import io.starling.node.command.Command;
import io.starling.node.command.argument.ValueOptions;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.spec.HitRule;
import io.starling.node.command.table.CommandTable;
import io.starling.node.routing.RequestRun;
import java.util.List;

/**
 * Derives keyspace hits and misses from a reply, for the commands that count in Redis. A client
 * gets one reply however often its command was forwarded, split or retried, so each lookup counts
 * once. STRLEN and GETRANGE answer alike for missing and empty values, and are counted by the
 * segment.
 */
final class KeyLookups {
  private static final HitRule[] RULES =
      CommandTable.byId().stream().map(Command::hitRule).toArray(HitRule[]::new);
  private static final Reply NO_TTL = Reply.number(-2);
  private static final Reply NO_TYPE = new Reply.Status("none");

  private long hits;
  private long misses;

  /** Moves one connection's counts to its loop, once for many replies. */
  void drainTo(LoopStatistics loop) {
    if (hits + misses > 0) {
      loop.hits().add(hits);
      loop.misses().add(misses);
      hits = 0;
      misses = 0;
    }
  }

  /** Counts the lookups behind a reply that is not an error. */
  void count(int commandId, List<byte[]> arguments, Reply reply) {
    HitRule rule = RULES[commandId];
    if (rule == HitRule.VALUE
        || (rule == HitRule.VALUE_IF_GET && ValueOptions.setReturnsValue(arguments))) {
      countOne(reply instanceof Reply.Bulk);
    } else if (rule != HitRule.BY_EVALUATOR && rule != HitRule.VALUE_IF_GET) {
      countOther(rule, arguments.size() - 1, reply);
    }
  }

  /** The same for a request of a run. */
  void count(RequestRun run, int index, Reply reply) {
    HitRule rule = run.command().hitRule();
    if (rule == HitRule.VALUE) {
      countOne(reply instanceof Reply.Bulk);
    }
    // With the option GET, the reply would be a value or nil.
    else if (rule != HitRule.BY_EVALUATOR
        && !(rule == HitRule.VALUE_IF_GET && reply instanceof Reply.Status)) {
      count(run.command().id(), run.arguments(index), reply);
    }
  }

  private void countOther(HitRule rule, int keys, Reply reply) {
    if (rule == HitRule.VALUES && reply instanceof Reply.Array(List<Reply> values)) {
      for (int i = 0; i < values.size(); i++) {
        countOne(values.get(i) instanceof Reply.Bulk);
      }
    } else if (rule == HitRule.COUNT && reply instanceof Reply.Number(long found)) {
      hits += found;
      misses += keys - found;
    } else {
      countOne(!reply.equals(rule == HitRule.TTL ? NO_TTL : NO_TYPE));
    }
  }

  private void countOne(boolean hit) {
    int found = hit ? 1 : 0;
    hits += found;
    misses += 1 - found;
  }
}
