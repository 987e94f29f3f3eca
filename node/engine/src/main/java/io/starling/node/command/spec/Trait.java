package io.starling.node.command.spec;

/**
 * An exception from how commands are usually treated. Unlike a flag, it is not reported to clients.
 * Code that must treat some commands differently asks for a trait, never for a name.
 */
public enum Trait {
  /**
   * Permitted at feature level 1: it stores and sends nothing that release 0.1.0 cannot handle.
   * Other commands are refused until the upgrade from that release is finalized.
   */
  LEVEL_ONE,

  // Limits and costs.

  /**
   * The size of the request and of the reply bounds its work. Release 0.1.0 accepts it up to those
   * sizes, so it has no work limit outside transactions and scripts.
   */
  BOUNDED_BY_SIZE,
  /** It uses what only a primary has, so it never becomes a large request. Its work is bounded. */
  STAYS_AT_PRIMARY,
  /** One segment's part of a read across segments. */
  PART_OF_READ,
  /** Its write may be as large as a request. */
  LARGE_WRITE,
  /** The argument at index 3 is a serialized value, which may be longer than any value. */
  LARGE_PAYLOAD,
  /** It changes a part of a string to its last argument, which may copy all of the string. */
  EDITS_STRING,
  /** At feature level 1 it writes all bytes up to the offset that follows its key. */
  PADS_STRING,

  // The state of a connection.

  /** After MULTI it runs at once. */
  NEVER_QUEUED,
  /** It ends a transaction, whether it runs it or not. */
  ENDS_TRANSACTION,
  /** It does not reply exactly once, so it cannot be part of a transaction. */
  IRREGULAR_REPLIES,
  /** A RESP2 connection may send it while it has subscriptions. */
  ALLOWED_WHILE_SUBSCRIBED,
  /** The Sentinel port has it and its subcommands, beside the commands of a connection. */
  ON_SENTINEL_PORT,

  /** An earlier CLIENT CACHING applies to the command after it. */
  KEEPS_CACHING_MARK,

  /** In a transaction, it makes an exception from tracking for the commands after it. */
  SETS_CACHING_MARK,

  /** Its first argument is a script, which later commands may name by its digest. */
  CARRIES_SCRIPT_SOURCE,
  /** Its first argument is the digest of a script. */
  NAMES_SCRIPT_BY_DIGEST,

  /** It tells how many copies have the earlier writes. In a script, that is none. */
  COUNTS_COPIES,

  /**
   * Its last argument is a script, which later commands of a transaction may name by its digest.
   */
  LOADS_SCRIPT,

  // Single commands that the dispatch must recognize.

  MULTI,
  EXEC,
  DISCARD,
  WATCH,
  SELECT,
  MONITOR,

  // Internal commands.

  /** Its arguments are the commands of a transaction. */
  CARRIES_TRANSACTION,
  /** Its arguments are a header and a client's blocking command. */
  CARRIES_BLOCKING_COMMAND,
  /** It only tries whether a command would find data. Outgrowing its turn tells that as well. */
  TRIAL,
  /** A step of a transaction across segments. */
  TRANSACTION_STEP,
  /** No client is waiting for its work, so it counts in no load, latency or error figure. */
  UNMETERED,
  /** Its first argument names a watch. With no key after that, it holds under any layout. */
  WATCH_TOKEN,

  /** It subscribes a node to the change notices of a segment. */
  SUBSCRIBES_TO_CHANGES,

  /** It only counts keys for INFO. */
  STATISTICS;

  @SuppressWarnings("EnumOrdinal") // The mask is neither stored nor sent.
  private final long bit = 1L << ordinal();

  /** Its bit in a set of traits. */
  public long bit() {
    return bit;
  }
}
