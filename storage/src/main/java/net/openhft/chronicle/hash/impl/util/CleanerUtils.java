package net.openhft.chronicle.hash.impl.util;

/**
 * Releases the memory of a map when it is closed or unreachable, through the JDK's public cleaner.
 *
 * <p>The class of this name in Chronicle Map 2026.1 needs {@code jdk.internal.ref.Cleaner}, which
 * JDK 26 removed (JDK-8361426). Delete this one when a release of the library does without that.
 */
public final class CleanerUtils {
  private static final java.lang.ref.Cleaner CLEANER = java.lang.ref.Cleaner.create();

  private CleanerUtils() {}

  /** Runs {@code release} at most once: on request, or when {@code owner} is unreachable. */
  public static Cleaner createCleaner(Object owner, Runnable release) {
    return CLEANER.register(owner, release)::clean;
  }
}
