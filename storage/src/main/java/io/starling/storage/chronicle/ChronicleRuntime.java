package io.starling.storage.chronicle;

import net.openhft.posix.PosixAPI;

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
    // Loads the native library, if it can, before an event loop has to.
    PosixAPI unused = PosixAPI.posix();
  }
}
