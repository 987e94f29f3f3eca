package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.cli.Starling;
import java.io.File;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node process in which a class of the storage library does not load. */
final class FatalStartIT {
  @TempDir private Path directory;

  @Test
  void endsWithItsCauseEvenBeforeItHasAnySegment() throws Exception {
    Path broken = directory.resolve("net/openhft/chronicle/hash/impl/util/CleanerUtils.class");
    Files.createDirectories(broken.getParent());
    Files.writeString(broken, "not a class");
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    for (String opened : List.of("java.lang", "java.lang.reflect", "sun.nio.ch")) {
      command.add("--add-opens=java.base/" + opened + "=ALL-UNNAMED");
    }
    String classPath = directory + File.pathSeparator + System.getProperty("java.class.path");
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-cp", classPath, Starling.class.getName()));
    command.addAll(List.of("node", "--data=" + directory.resolve("data")));
    for (String flag : List.of("--port=", "--cluster-port=", "--peer-port=", "--admin-port=")) {
      command.add(flag + RealNode.freePort());
    }
    Path log = directory.resolve("log");
    try (ServerSocket silentSeed = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      command.add("--seed=127.0.0.1:" + silentSeed.getLocalPort());
      assertEquals(1, exitCode(command, log));
    }

    String output = Files.readString(log);
    assertTrue(
        output.matches("(?s).*Fatal error on Java \\S+: java.lang.ClassFormatError.*"), output);
  }

  private static int exitCode(List<String> command, Path log) throws Exception {
    Process node =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      assertTrue(node.waitFor(60, TimeUnit.SECONDS), "it is still running");
      return node.exitValue();
    } finally {
      node.destroyForcibly().waitFor();
    }
  }
}
