package io.starling.node.command;

import java.util.Locale;

/** What is known of a command before it runs; the names are those of Redis' COMMAND. */
public enum CommandFlag {
  /** May change entries: replicated. */
  WRITE,
  /** Never changes an entry. */
  READONLY,
  /** May need more memory: refused when the limit is reached and nothing may be evicted. */
  DENYOOM,
  /** For operators. */
  ADMIN,
  /** Publishes or subscribes. */
  PUBSUB,
  /** Not from scripts. */
  NOSCRIPT,
  /** May wait for another client's write. */
  BLOCKING,
  /** Allowed before the node can answer for its keys. */
  LOADING,
  /** Allowed on a node that lost touch with the cluster. */
  STALE,
  /** Not shown by MONITOR in the usual way. */
  SKIP_MONITOR,
  /** Not recorded in the slow log. */
  SKIP_SLOWLOG,
  /** Takes constant or logarithmic time. */
  FAST,
  /** Allowed before authentication. */
  NO_AUTH,
  /** May be called without a key. */
  NO_MANDATORY_KEYS,
  /** Reported as in Redis. A node never loads in the background, so it has no effect. */
  NO_ASYNC_LOADING,
  /** Refused inside a transaction. */
  NO_MULTI,
  /** The positions of its keys depend on its arguments. A row derives it from its keys. */
  MOVABLEKEYS,
  /** Allowed while the node is busy. */
  ALLOW_BUSY;

  /** The name in COMMAND INFO. */
  public String redisName() {
    return name().toLowerCase(Locale.ROOT);
  }
}
