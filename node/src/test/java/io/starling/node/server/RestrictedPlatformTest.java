package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.cli.Starling;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node process without native libraries, with few descriptors and a locale with its own digits.
 */
@Tag("long")
final class RestrictedPlatformTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final int FILE_LIMIT = 400;

  @TempDir private Path directory;
  private Process node;
  private int port;

  @AfterEach
  void kill() throws InterruptedException {
    if (node != null) {
      node.destroyForcibly().waitFor();
    }
  }

  @Test
  void servesRejectsExcessClientsAndShrinksItsFiles() throws Exception {
    start();
    await(() -> log().contains("is listening on port"));
    List<Socket> clients = new ArrayList<>();
    try {
      while (clients.size() < FILE_LIMIT + 50) {
        clients.add(new Socket(InetAddress.getLoopbackAddress(), port));
        clients.getLast().setSoTimeout((int) TIMEOUT.toMillis());
      }
      assertEquals("-ERR max number of clients reached", readLine(clients.getLast()));
      Socket client = clients.getFirst();
      await(() -> call(client, "EXISTS large").equals(":0"));
      String set = "*3\r\n$3\r\nSET\r\n$5\r\nlarge\r\n$8000001\r\n";
      byte[] incompressible = new byte[6_000_000];
      new Random(1).nextBytes(incompressible);
      assertEquals(
          "+OK", call(client, set + Base64.getEncoder().encodeToString(incompressible) + "x"));
      await(() -> partsBytes() > 8_000_000);
      assertEquals(":1", call(client, "DEL large"));
      await(() -> partsBytes() < 200_000);
    } catch (IOException broken) {
      throw new AssertionError(log(), broken);
    } finally {
      for (Socket client : clients) {
        client.close();
      }
    }
    for (String fallback :
        List.of("on NIO", "writing zeros", "CLOCK_BOOTTIME", "maxclients reduced")) {
      assertTrue(log().contains(fallback), log());
    }
  }

  private void start() throws IOException {
    List<String> command =
        new ArrayList<>(List.of("sh", "-c", "ulimit -n " + FILE_LIMIT + " && exec \"$@\"", "sh"));
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    for (String opened :
        List.of("java.lang", "java.lang.reflect", "sun.nio.ch", "jdk.internal.ref")) {
      command.add("--add-opens=java.base/" + opened + "=ALL-UNNAMED");
    }
    command.addAll(
        List.of(
            "-XX:TieredStopAtLevel=1",
            "-Duser.language=fa",
            "-Duser.country=IR",
            "-Dio.netty.transport.noNative=true",
            "-Djffi.extract.dir=" + directory.resolve("missing")));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), Starling.class.getName()));
    command.addAll(
        List.of("node", "--loops=1", "--segments=512", "--data=" + directory.resolve("data")));
    for (String flag : List.of("--admin-port=", "--peer-port=", "--cluster-port=", "--port=")) {
      port = RealNode.freePort();
      command.add(flag + port);
    }
    node =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("log").toFile())
            .start();
  }

  private void await(Callable<Boolean> condition) throws Exception {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (!condition.call()) {
      assertFalse(
          node.waitFor(50, TimeUnit.MILLISECONDS) || System.nanoTime() - deadline > 0, log());
    }
  }

  private static String call(Socket client, String command) throws IOException {
    client.getOutputStream().write((command + "\r\n").getBytes(StandardCharsets.UTF_8));
    return readLine(client);
  }

  private static String readLine(Socket client) throws IOException {
    return new BufferedReader(
            new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8))
        .readLine();
  }

  private long partsBytes() {
    return Stream.of(directory.resolve("data/segments").toFile().listFiles())
        .filter(file -> file.getName().contains(".parts"))
        .mapToLong(File::length)
        .sum();
  }

  private String log() throws IOException {
    return Files.readString(directory.resolve("log"));
  }
}
