package io.starling.node.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.starling.gossip.transport.EventLoops;
import io.starling.node.cli.Starling;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Netty reads its options once in a process, so these tests start processes. */
final class IoUringStartTest {
  @TempDir private Path directory;
  private final List<Process> processes = new ArrayList<>();

  /** Prints the transport that this machine offers to a process that does nothing else. */
  static final class Probe {
    private Probe() {}

    public static void main(String[] arguments) {
      System.out.println("event loop(s) on " + EventLoops.describe(EventLoops.open("probe", 1)));
    }
  }

  @AfterEach
  void kill() throws InterruptedException {
    for (Process process : processes) {
      process.destroyForcibly().waitFor();
    }
  }

  @Test
  void theAdminServerDoesNotKeepANodeFromTheBestTransport() throws IOException {
    List<String> node =
        new ArrayList<>(
            List.of(
                "node", "--bind=127.0.0.1", "--loops=1", "--segments=1", "--data=" + directory));
    for (String flag : List.of("--admin-port=", "--peer-port=", "--cluster-port=", "--port=")) {
      node.add(flag + RealNode.freePort());
    }

    assertEquals(transportOf(Probe.class, List.of()), transportOf(Starling.class, node));
  }

  private String transportOf(Class<?> main, List<String> arguments) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(option -> option.startsWith("--add-"))
        .forEach(command::add);
    command.addAll(
        List.of(
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            main.getName()));
    command.addAll(arguments);
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    processes.add(process);
    String line =
        assertTimeoutPreemptively(
            Duration.ofSeconds(60),
            () ->
                process
                    .inputReader(UTF_8)
                    .lines()
                    .filter(each -> each.contains("event loop(s) on "))
                    .findFirst()
                    .orElseThrow());
    return line.substring(line.lastIndexOf(' ') + 1);
  }
}
