package io.starling.node.command.reply;

/**
 * The first word of an error reply, and with it what a client may conclude: all but {@link
 * #UNKNOWN} mean that the command was certainly not applied.
 */
public enum ErrorCode {
  /** The command is wrong: syntax, argument, limit. */
  ERR,
  /** The key holds another kind of value. */
  WRONGTYPE,
  /** Authentication is needed first. */
  NOAUTH,
  /** The password was wrong. */
  WRONGPASS,
  /** The protocol version asked for is not spoken. */
  NOPROTO,
  /** The keys of the command lie in different slots or segments. */
  CROSSSLOT,
  /** What the command rests on was not confirmed in time; nothing was changed. */
  TRYAGAIN,
  /** The segment has had no serving primary for longer than the node waits. */
  CLUSTERDOWN,
  /** The slot is served by another node, which the text names. */
  MOVED,
  /** This once another node is to be asked, which the text names. */
  ASK,
  /** Memory limit reached and nothing may be evicted. */
  OOM,
  /** The disk is nearly full. */
  DISKFULL,
  /** Too few members are connected for the level asked for. */
  NOREPLICAS,
  /** The node is at one of its limits, such as queued commands. */
  BUSY,
  /** The user lacks a permission. */
  NOPERM,
  /** A transaction was discarded because a command could not be queued. */
  EXECABORT,
  /** No script has this digest. */
  NOSCRIPT,
  /** No script is running. */
  NOTBUSY,
  /** The stream or its consumer group does not exist. */
  NOGROUP,
  /** The consumer group exists already. */
  BUSYGROUP,
  /** The key to restore exists already. */
  BUSYKEY,
  /** A blocking command was ended before its timeout. */
  UNBLOCKED,
  /** A HyperLogLog is corrupt. */
  INVALIDOBJ,
  /** Raised by a script, whose earlier writes stand. The text is the whole error line. */
  CUSTOM,
  /** The outcome is unknown: the command was applied once or not at all. */
  UNKNOWN
}
