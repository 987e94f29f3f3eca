package io.starling.node.command.spec;

/**
 * What COMMAND tells proxies and cluster clients beyond the flags: whether the output can be
 * compared, where to send a command, and how to merge several replies (redis.io, command tips).
 */
public enum Tip {
  /** States that a command has none, and is not reported. */
  NO_TIPS(""),
  OUTPUT_VARIES("nondeterministic_output"),
  ORDER_VARIES("nondeterministic_output_order"),
  TO_SHARDS_OF_KEYS("request_policy:multi_shard"),
  TO_ALL_SHARDS("request_policy:all_shards"),
  TO_ALL_NODES("request_policy:all_nodes"),
  SPECIAL_REQUEST("request_policy:special"),
  ALL_SUCCEEDED("response_policy:all_succeeded"),
  ONE_SUCCEEDED("response_policy:one_succeeded"),
  SUM_OF_REPLIES("response_policy:agg_sum"),
  MINIMUM_OF_REPLIES("response_policy:agg_min"),
  AND_OF_REPLIES("response_policy:agg_logical_and"),
  SPECIAL_RESPONSE("response_policy:special");

  private final String redisName;

  Tip(String redisName) {
    this.redisName = redisName;
  }

  public String redisName() {
    return redisName;
  }
}
