package io.starling.node.client.stats;

import io.starling.node.command.Command;
import io.starling.node.command.argument.Ascii;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.CommandTable;
import java.util.List;

/**
 * Derives keyspace hits and misses from a reply, for the commands that count in Redis. A client
 * gets one reply however often its command was forwarded, split or retried, so each lookup counts
 * once. STRLEN and GETRANGE answer alike for missing and empty values, and are counted by the
 * segment.
 */
final class KeyLookups {
  private enum Rule {
    NONE,
    VALUE,
    VALUE_IF_GET,
    VALUES,
    COUNT,
    TTL,
    TYPE
  }

  private static final Rule[] RULES =
      CommandTable.byId().stream().map(KeyLookups::ruleOf).toArray(Rule[]::new);
  private static final Reply NO_TTL = Reply.number(-2);
  private static final Reply NO_TYPE = new Reply.Status("none");
  private static final int FIRST_SET_OPTION = 3;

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

  private static Rule ruleOf(Command command) {
    return switch (command.name()) {
      case "get", "getex", "getdel", "getset" -> Rule.VALUE;
      case "set" -> Rule.VALUE_IF_GET;
      case "mget" -> Rule.VALUES;
      case "exists", "touch" -> Rule.COUNT;
      case "ttl", "pttl", "expiretime", "pexpiretime" -> Rule.TTL;
      case "type" -> Rule.TYPE;
      default -> Rule.NONE;
    };
  }

  /** Counts the lookups behind a reply that is not an error. */
  void count(int commandId, List<byte[]> arguments, Reply reply) {
    Rule rule = RULES[commandId];
    if (rule == Rule.VALUE || (rule == Rule.VALUE_IF_GET && hasGetOption(arguments))) {
      countOne(reply instanceof Reply.Bulk);
    } else if (rule != Rule.NONE && rule != Rule.VALUE_IF_GET) {
      countOther(rule, arguments.size() - 1, reply);
    }
  }

  private void countOther(Rule rule, int keys, Reply reply) {
    if (rule == Rule.VALUES && reply instanceof Reply.Array(List<Reply> values)) {
      for (int i = 0; i < values.size(); i++) {
        countOne(values.get(i) instanceof Reply.Bulk);
      }
    } else if (rule == Rule.COUNT && reply instanceof Reply.Number(long found)) {
      hits += found;
      misses += keys - found;
    } else {
      countOne(!reply.equals(rule == Rule.TTL ? NO_TTL : NO_TYPE));
    }
  }

  private void countOne(boolean hit) {
    int found = hit ? 1 : 0;
    hits += found;
    misses += 1 - found;
  }

  private static boolean hasGetOption(List<byte[]> arguments) {
    for (int i = FIRST_SET_OPTION; i < arguments.size(); i++) {
      if (Ascii.spells(arguments.get(i), "get")) {
        return true;
      }
    }
    return false;
  }
}
