package io.starling.node.client.server;

import io.starling.node.command.Command;
import java.util.List;

/**
 * What COMMAND tells proxies and cluster clients beyond the flags: to whom a command goes, and what
 * is made of several replies (redis.io, command tips).
 */
final class CommandTips {
  private static final String VARIES = "nondeterministic_output";
  private static final String ORDER_VARIES = "nondeterministic_output_order";
  private static final String TO_SHARDS_OF_KEYS = "request_policy:multi_shard";
  private static final String TO_ALL_SHARDS = "request_policy:all_shards";
  private static final String TO_ALL_NODES = "request_policy:all_nodes";
  private static final String ALL_SUCCEEDED = "response_policy:all_succeeded";
  private static final String SUM = "response_policy:agg_sum";
  private static final String MINIMUM = "response_policy:agg_min";

  private CommandTips() {}

  /**
   * The tips of Redis 7, but for MSETNX: cut into one for each shard, it would set some of its keys
   * though others exist. FUNCTION LOAD, DELETE and RESTORE have none either: one node applies them
   * for all, so they would fail on the second.
   */
  static List<String> of(Command command) {
    return switch (command.name()) {
      case "mget" -> List.of(TO_SHARDS_OF_KEYS);
      case "mset" -> List.of(TO_SHARDS_OF_KEYS, ALL_SUCCEEDED);
      case "del", "unlink", "exists", "touch" -> List.of(TO_SHARDS_OF_KEYS, SUM);
      case "dump", "ttl", "pttl", "time", "client|info", "client|list" -> List.of(VARIES);
      case "cluster|info", "cluster|nodes", "cluster|slots", "cluster|shards" -> List.of(VARIES);
      case "cluster|getkeysinslot" -> List.of(VARIES);
      case "command", "command|docs", "command|info", "command|list" -> List.of(ORDER_VARIES);
      case "scan" -> List.of(VARIES, "request_policy:special");
      case "keys" -> List.of(TO_ALL_SHARDS, ORDER_VARIES);
      case "randomkey" -> List.of(TO_ALL_SHARDS, VARIES);
      case "dbsize" -> List.of(TO_ALL_SHARDS, SUM);
      case "flushall", "flushdb", "ping" -> List.of(TO_ALL_SHARDS, ALL_SUCCEEDED);
      case "wait" -> List.of(TO_ALL_SHARDS, MINIMUM);
      case "info", "function|stats" -> List.of(VARIES, TO_ALL_SHARDS, "response_policy:special");
      case "slowlog|get" -> List.of(TO_ALL_NODES, VARIES);
      case "slowlog|len" -> List.of(TO_ALL_NODES, SUM, VARIES);
      case "latency|latest",
          "latency|history",
          "latency|histogram",
          "latency|doctor",
          "latency|graph" ->
          List.of(VARIES, TO_ALL_NODES, "response_policy:special");
      case "config|set", "slowlog|reset", "latency|reset" -> List.of(TO_ALL_NODES, ALL_SUCCEEDED);
      case "hrandfield", "srandmember", "zrandmember", "spop", "hscan", "sscan", "zscan" ->
          List.of(VARIES);
      case "object|encoding", "object|idletime", "object|freq", "object|refcount" ->
          List.of(VARIES);
      case "xadd", "xautoclaim", "xclaim", "xinfo|consumers", "xpending", "xtrim" ->
          List.of(VARIES);
      case "hgetall", "hkeys", "hvals", "sdiff", "sinter", "smembers", "sunion", "function|list" ->
          List.of(ORDER_VARIES);
      case "script|flush", "script|load" -> List.of(TO_ALL_NODES, ALL_SUCCEEDED);
      case "script|exists" -> List.of(TO_ALL_SHARDS, "response_policy:agg_logical_and");
      case "script|kill", "function|kill" ->
          List.of(TO_ALL_SHARDS, "response_policy:one_succeeded");
      case "function|flush" -> List.of(TO_ALL_SHARDS, ALL_SUCCEEDED);
      default -> List.of();
    };
  }
}
