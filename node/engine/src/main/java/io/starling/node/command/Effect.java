package io.starling.node.command;

import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import java.util.List;

/** What a command asks for besides its changes and its reply. Rolled back with its changes. */
public sealed interface Effect {
  /** A keyspace notification, such as {@code lpush}. */
  record KeyEvent(EventClass eventClass, String name, int database, Key key) implements Effect {}

  /** A pub/sub message. A transaction or script publishes it once it has committed. */
  record Publication(byte[] channel, byte[] message, boolean sharded) implements Effect {
    /** For the channels and patterns that clients name. */
    public static final int CHANNEL_BYTES_MAX = 65 << 10;

    public static final String CHANNEL_TOO_LONG =
        "the limit for a channel or pattern is " + CHANNEL_BYTES_MAX + " bytes";
  }

  /**
   * A blocking command found nothing. Its reply is the one for transactions and scripts.
   *
   * @param type of the values that it waits for
   * @param timeoutMillis 0 for no limit
   * @param retry the command to evaluate when a key changes, with ids such as {@code $} resolved
   */
  record Block(List<Key> keys, ValueType type, long timeoutMillis, List<byte[]> retry)
      implements Effect {}
}
