package io.starling.storage.id;

/** Feature levels number the formats that a cluster may store and send. They only ever rise. */
public final class FeatureLevel {
  /** Strings in one database: the formats of release 8ebb6821. */
  public static final int STRINGS = 1;

  /** Adds typed and paged values, databases, ordered replication, pub/sub and the catalog. */
  public static final int DATA_TYPES = 2;

  /** Adds the formats that release 2a0d317b cannot read. */
  public static final int ELASTIC = 3;

  /** Adds what release 9f3c1a22 would misread: SCAN cursors that plan a second pass. */
  public static final int RESILIENT = 4;

  /**
   * Adds what release 0.4.0 would refuse: epochs that skip numbers after a restart, deltas, early
   * answers, compressed strings, reports of key use and times, and the catalog's log.
   */
  public static final int RESTORABLE = 5;

  /** The highest level that this build supports, at which it founds clusters. */
  public static final int LATEST = RESTORABLE;

  private FeatureLevel() {}

  /** The value of a Protobuf field. Level 1 is left out, so its messages keep their bytes. */
  public static int toWire(int level) {
    return level == STRINGS ? 0 : level;
  }

  /** The inverse of {@link #toWire}. */
  public static int fromWire(int field) {
    return field == 0 ? STRINGS : field;
  }

  public static boolean isSupported(int level) {
    return level >= STRINGS && level <= LATEST;
  }
}
