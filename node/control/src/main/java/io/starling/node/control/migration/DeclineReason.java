package io.starling.node.control.migration;

/** Why a node takes no copy now. */
public enum DeclineReason {
  /** It is about to leave, or to be emptied. */
  LEAVING("target is leaving the cluster"),
  /** Its disk or its memory has no room for so many bytes. */
  NO_ROOM("target has insufficient disk space or memory"),
  /** As many copies, or as large ones, as it takes at a time are on their way to it. */
  TOO_MANY("target has reached its limit of inbound migrations"),
  /** Another source's load is on its way to it, or has come and is not felt yet. */
  NOT_CAUGHT_UP("target's load metrics do not yet reflect its last migration"),
  /** It is as busy as it may be. */
  BUSY("target is overloaded"),
  /** It has granted room for a copy of a later epoch. */
  OUTDATED("the offer is for an old epoch");

  private final String text;

  DeclineReason(String text) {
    this.text = text;
  }

  /** In words, for people. */
  public String text() {
    return text;
  }
}
