package io.starling.node.server;

import io.starling.node.platform.Threads;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Initialises the classes of requests and moves before their first use, so that the profiles of the
 * start-up cache apply.
 *
 * <p>The optimising compiler leaves out a branch that uses an uninitialised class, whatever the
 * profile says, and the JVM compiles a profiled method only once its class is initialised. Both
 * would be made up for during a node's first move, when it is busy.
 */
final class EarlyInitialization {
  private static final Logger LOG = LoggerFactory.getLogger(EarlyInitialization.class);

  /** With their subpackages. Their static initialisers must not depend on a running node. */
  static final List<String> PACKAGES =
      List.of(
          "io/starling/antientropy/",
          "io/starling/gossip/agreement/",
          "io/starling/node/client/",
          "io/starling/node/control/migration/",
          "io/starling/node/forwarding/",
          "io/starling/node/lease/",
          "io/starling/node/load/",
          "io/starling/node/loop/",
          "io/starling/node/recovery/",
          "io/starling/node/replication/",
          "io/starling/node/routing/",
          "io/starling/node/shard/",
          "io/starling/node/wire/");

  private static final String SUFFIX = ".class";

  private EarlyInitialization() {}

  /** Returns at once. Does nothing unless the JVM uses or creates a cache. */
  static void start() {
    if (hasCache(ManagementFactory.getRuntimeMXBean().getInputArguments())) {
      String jar = System.getProperty("java.class.path");
      Threads.daemon("starling-classes").newThread(() -> initialize(jar)).start();
    }
  }

  static boolean hasCache(List<String> jvmOptions) {
    return jvmOptions.stream().anyMatch(option -> option.startsWith("-XX:AOTCache"));
  }

  /** Returns how many classes are initialised. A failure only leaves work for later. */
  static int initialize(String jar) {
    int count = 0;
    try (ZipFile zip = new ZipFile(jar)) {
      for (String file :
          zip.stream().map(ZipEntry::getName).filter(EarlyInitialization::isWanted).toList()) {
        Class.forName(file.substring(0, file.length() - SUFFIX.length()).replace('/', '.'));
        count++;
      }
    } catch (IOException | ClassNotFoundException | LinkageError e) {
      LOG.warn("Could not initialise the classes of {}; the first moves will cost more", jar, e);
    }
    return count;
  }

  private static boolean isWanted(String file) {
    for (String prefix : PACKAGES) {
      if (file.startsWith(prefix)) {
        return file.endsWith(SUFFIX);
      }
    }
    return false;
  }
}
