package io.starling.node.client.reply;

/** The argument of CLIENT REPLY. It has no effect on pushes. */
public enum ReplyMode {
  ON,
  OFF,
  /** No reply to this command and the next one. */
  SKIP
}
