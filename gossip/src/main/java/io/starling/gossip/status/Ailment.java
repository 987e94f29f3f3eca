package io.starling.gossip.status;

/** Why a node gives up its primary roles although it runs. */
public enum Ailment {
  NONE(""),
  DISK("its disk is much slower than the others'"),
  PROCESSOR("it gets much less processor time than the others"),
  NETWORK("its network is much slower than the others'"),
  LINK("it cannot reach a node that others reach");

  private final String text;

  Ailment(String text) {
    this.text = text;
  }

  public String text() {
    return text;
  }

  /** Whether the machine itself answers slowly. */
  public boolean isSlowness() {
    return this != NONE && this != LINK;
  }
}
