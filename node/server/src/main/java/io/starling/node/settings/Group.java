package io.starling.node.settings;

/** Where a setting belongs in help and documents. */
public enum Group {
  DATA("Data"),
  NETWORK("Network"),
  SECURITY("Security"),
  CLUSTER("Cluster"),
  MEMORY("Memory"),
  DURABILITY("Durability"),
  BALANCE("Balance"),
  CLIENTS("Clients"),
  LARGE_REQUESTS("Large requests"),
  PROCESS("Process");

  private final String title;

  Group(String title) {
    this.title = title;
  }

  /** What people read above the group. */
  public String title() {
    return title;
  }
}
