package io.starling.node.client.connection;

/** What a port speaks beside RESP. */
public enum PortMode {
  /** Any node answers for any key. */
  PLAIN("standalone"),
  /** Redis Cluster: clients are sent to the primary. */
  CLUSTER("cluster"),

  /** Like {@link #PLAIN}, for the Sentinel clients that check that a replica calls itself one. */
  REPLICA("standalone"),

  /** Redis Sentinel: no keys, and channels of its own. */
  SENTINEL("sentinel");

  private final String redisName;

  PortMode(String redisName) {
    this.redisName = redisName;
  }

  /** Whether its clients use any key through this node. */
  public boolean servesAnyKey() {
    return this == PLAIN || this == REPLICA;
  }

  /** As in HELLO and INFO. */
  public String redisName() {
    return redisName;
  }
}
