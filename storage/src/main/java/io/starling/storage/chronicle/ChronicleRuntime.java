package io.starling.storage.chronicle;

import java.util.logging.Level;
import java.util.logging.Logger;
import net.openhft.chronicle.core.cleaner.CleanerServiceLocator;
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
    PosixAPI _ = PosixAPI.posix();
  }

  /**
   * Has the library choose how it unmaps buffers. From JDK 26 on, a way that it does not choose
   * would log advice that cannot be followed.
   */
  public static void chooseUnmapping() {
    if (Runtime.version().feature() >= 26) {
      Logger cleaners = Logger.getLogger("net.openhft.chronicle.core.internal.cleaner");
      cleaners.setLevel(Level.OFF);
      var _ = CleanerServiceLocator.cleanerService();
      cleaners.setLevel(null);
    }
  }
}
