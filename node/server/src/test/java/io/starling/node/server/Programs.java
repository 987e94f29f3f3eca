package io.starling.node.server;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Finds the third-party programs that integration tests run. */
public final class Programs {
  private static final String SWITCH = "STARLING_THIRD_PARTY_TESTS";

  private Programs() {}

  /** Skips the test unless such tests are enabled. Then a missing program fails it. */
  public static Path require(String name) {
    assumeTrue("1".equals(System.getenv(SWITCH)), "needs " + name + " and " + SWITCH + "=1");
    String path = System.getenv("PATH") + File.pathSeparator + "/usr/sbin";
    return Stream.of(path.split(File.pathSeparator, -1))
        .map(directory -> Path.of(directory, name))
        .filter(Files::isExecutable)
        .findFirst()
        .orElseThrow(() -> new AssertionError(name + " is not on the PATH"));
  }
}
