package io.starling.chaos.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * When the archive's launcher uses a cache, with a JDK that prints its arguments. {@link
 * DeploymentIT} creates and uses a real one.
 */
final class StartupCacheTest {
  private static final String USES_CACHE = "-XX:AOTCache=";

  @TempDir private Path directory;
  private Path jar;

  @BeforeEach
  void install() throws IOException {
    script("my home/bin/starling", Files.readString(Path.of("src/archive/bin/starling")));
    script("my home/lib/find-jdk.sh", Files.readString(Path.of("../.mvn/find-jdk.sh")));
    jar = Files.writeString(directory.resolve("my home/lib/starling.jar"), "first");
    script("jdk/bin/javac", "");
    script(
        "jdk/bin/java",
        """
        #!/bin/sh
        for word; do
          case $word in -XX:AOTCacheOutput=*) echo cache >"${word#*=}" ;; esac
        done
        echo "$@"
        exit "${JAVA_STATUS:-0}"
        """);
    Files.writeString(directory.resolve("jdk/release"), "JAVA_VERSION=\"25\"\n");
  }

  @Test
  void aCacheIsUsedOnlyWithTheJarThatItWasMadeFor() throws Exception {
    assertFalse(starling("node").result().contains(USES_CACHE));
    starling("create-cache").result();
    assertTrue(starling("node").result().contains(USES_CACHE + jar.getParent().toRealPath()));

    FileTime time = Files.getLastModifiedTime(jar);
    Files.setLastModifiedTime(Files.writeString(jar, "other"), time);
    assertFalse(starling("node").result().contains(USES_CACHE));
  }

  @Test
  void theCacheMayBeInAnotherDirectory() throws Exception {
    Path caches = directory.resolve("caches");
    String variable = "STARLING_CACHE_DIR=" + caches;
    Child refused = starling("create-cache", variable);
    assertTrue(!refused.succeeds() && refused.output().contains("cannot write"), refused.output());

    Files.createDirectory(caches);
    starling("create-cache", variable).result();
    assertTrue(starling("node", variable).result().contains(USES_CACHE + caches));
    assertFalse(starling("node").result().contains(USES_CACHE));
  }

  @Test
  void aFailedRunLeavesNoCache() throws Exception {
    assertFalse(starling("create-cache", "JAVA_STATUS=1").succeeds());
    assertEquals(2, jar.getParent().toFile().list().length);
  }

  private void script(String name, String text) throws IOException {
    Path file = directory.resolve(name);
    Files.createDirectories(file.getParent());
    assertTrue(Files.writeString(file, text).toFile().setExecutable(true));
  }

  private Child starling(String command, String... variables) throws IOException {
    List<String> env =
        List.of("env", "-i", "PATH=/usr/bin:/bin", "JAVA_HOME=" + directory.resolve("jdk"));
    return Child.start(
        directory,
        Child.concat(
            Child.concat(env, List.of(variables)), List.of("my home/bin/starling", command)));
  }
}
