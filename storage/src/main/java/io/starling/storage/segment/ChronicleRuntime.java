package io.starling.storage.segment;

/** What Chronicle Map needs of the process before its first map. */
public final class ChronicleRuntime {
  private ChronicleRuntime() {}

  /**
   * Silences the library: it neither announces itself nor reports its use to anyone. To be called
   * as early as possible.
   */
  public static void prepare() {
    System.setProperty("chronicle.announcer.disable", "true");
    System.setProperty("chronicle.analytics.disable", "true");
  }
}
