package io.starling.node.catalog;

/** A namespace of the catalog, with its limits. The ordinals are stored and sent. */
public enum Section {
  USERS(4_096, 4 << 20),
  FUNCTIONS(1_024, 8 << 20),
  SCRIPTS(10_000, 8 << 20),
  CONFIG(256, 64 << 10),

  /** When each script was last used. From feature level 5. */
  SCRIPT_USES(20_000, 2 << 20);

  private final int entriesMax;
  private final int bytesMax;

  Section(int entriesMax, int bytesMax) {
    this.entriesMax = entriesMax;
    this.bytesMax = bytesMax;
  }

  public int entriesMax() {
    return entriesMax;
  }

  /** Of names and values together. */
  public int bytesMax() {
    return bytesMax;
  }
}
