package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** The packaged server jar, run with {@code java -jar} and no JVM options. */
final class ServerJarIT {
  private static final Path JAR = Path.of("target", "starling-server.jar");
  private static final List<String> TEST_PACKAGES =
      List.of(
          "io/starling/chaos/",
          "redis/clients/",
          "io/lettuce/",
          "com/amazon/randomcutforest/",
          "com/code_intelligence/",
          "com/tngtech/",
          "net/jqwik/",
          "org/commonmark/",
          "org/junit/");

  @TempDir private Path directory;

  @Test
  void containsNoTestToolsOrClients() throws IOException {
    try (ZipFile jar = new ZipFile(JAR.toFile())) {
      assertEquals(
          List.of(),
          TEST_PACKAGES.stream()
              .filter(prefix -> jar.stream().anyMatch(entry -> entry.getName().startsWith(prefix)))
              .toList());
    }
  }

  @Test
  void runsANodeAndAnOperatorCommand() throws Exception {
    int port = RealNode.freePort();
    int adminPort = RealNode.freePort();
    Process node =
        start(
            "node",
            "--data=" + directory.resolve("data"),
            "--segments=4",
            "--replicas=1",
            "--port=" + port,
            "--admin-port=" + adminPort,
            "--cluster-port=" + RealNode.freePort(),
            "--peer-port=" + RealNode.freePort(),
            "--stop-with=" + ProcessHandle.current().pid());
    try {
      RealNode.await("the first read", () -> keyExists(node, port), exists -> !exists);
      try (Jedis client = new Jedis("127.0.0.1", port, RealNode.CLIENT_MILLIS)) {
        assertEquals("OK", client.set("key", "value"));
        assertEquals("value", client.get("key"));
      }
      assertSucceeds(start("status", "--admin=127.0.0.1:" + adminPort), "status");
    } finally {
      node.destroyForcibly().waitFor();
    }
  }

  @Test
  void printsHelpWithoutTheTestCommands() throws Exception {
    assertSucceeds(start("--help"), "--help");
    List<String> firstWords =
        log("--help").lines().map(line -> line.strip().split("[ ,]", 2)[0]).toList();
    assertEquals(
        List.of("dev", "node", "status"),
        Stream.of("dev", "node", "status", "chaos", "simulate-faults")
            .filter(firstWords::contains)
            .toList());
  }

  private boolean keyExists(Process node, int port) throws IOException {
    assertTrue(node.isAlive(), log("node"));
    try (Jedis client = new Jedis("127.0.0.1", port, RealNode.CLIENT_MILLIS)) {
      return client.exists("key");
    } catch (JedisException starting) {
      throw new IOException(log("node"), starting);
    }
  }

  private void assertSucceeds(Process process, String command) throws Exception {
    try {
      assertTrue(process.waitFor(1, TimeUnit.MINUTES), log(command));
      assertEquals(0, process.exitValue(), log(command));
    } finally {
      process.destroyForcibly().waitFor();
    }
  }

  private Process start(String command, String... flags) throws IOException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    List<String> words = new ArrayList<>(List.of(java, "-jar", JAR.toString(), command));
    words.addAll(List.of(flags));
    return new ProcessBuilder(words)
        .redirectErrorStream(true)
        .redirectOutput(directory.resolve(command + ".log").toFile())
        .start();
  }

  private String log(String command) throws IOException {
    return Files.readString(directory.resolve(command + ".log"));
  }
}
