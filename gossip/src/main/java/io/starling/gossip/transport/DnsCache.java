package io.starling.gossip.transport;

import java.security.Security;

/**
 * Shortens the JVM's DNS cache, which keeps answers for 30 s and failures for 10 s by default. A
 * container that restarts under the same name with a new address would be unreachable that long.
 */
public final class DnsCache {
  private static final String TTL = "networkaddress.cache.ttl";
  private static final String NEGATIVE_TTL = "networkaddress.cache.negative.ttl";
  private static final String SECONDS = "1";

  /** What the JDK's own {@code java.security} file sets. */
  private static final String JDK_NEGATIVE_SECONDS = "10";

  private DnsCache() {}

  /** Must run before the first lookup in the process. Keeps values that the operator has set. */
  public static void shorten() {
    if (Security.getProperty(TTL) == null) {
      Security.setProperty(TTL, System.getProperty("sun.net.inetaddr.ttl", SECONDS));
    }
    if (JDK_NEGATIVE_SECONDS.equals(Security.getProperty(NEGATIVE_TTL))) {
      Security.setProperty(
          NEGATIVE_TTL, System.getProperty("sun.net.inetaddr.negative.ttl", SECONDS));
    }
  }
}
