package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class EarlyInitializationTest {
  @TempDir private Path directory;

  @Test
  void takesOnlyTheClassesOfItsPackages() throws IOException {
    String jar =
        jar(
            "io/starling/node/replication/",
            "io/starling/node/replication/Departure.class",
            "io/starling/node/replication/protocol/TargetConfiguration.class",
            "io/starling/node/server/Node.class");

    assertEquals(2, EarlyInitialization.initialize(jar));
  }

  @Test
  void aMissingJarOrClassIsNoError() throws IOException {
    assertEquals(0, EarlyInitialization.initialize(directory.resolve("none.jar").toString()));
    assertEquals(0, EarlyInitialization.initialize(jar("io/starling/node/wire/None.class")));
  }

  @Test
  void itsPackagesExist() {
    for (String name : EarlyInitialization.PACKAGES) {
      assertNotNull(getClass().getClassLoader().getResource(name), name);
    }
  }

  @Test
  void runsOnlyWhereACacheIsUsedOrCreated() {
    assertTrue(EarlyInitialization.hasCache(List.of("-Xmx1g", "-XX:AOTCache=a.aot")));
    assertTrue(EarlyInitialization.hasCache(List.of("-XX:AOTCacheOutput=a.aot")));
    assertFalse(EarlyInitialization.hasCache(List.of("-Xmx1g", "-XX:-AOTAdapterCaching")));
  }

  private String jar(String... names) throws IOException {
    Path jar = directory.resolve("test.jar");
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
      for (String name : names) {
        out.putNextEntry(new ZipEntry(name));
      }
    }
    return jar.toString();
  }
}
