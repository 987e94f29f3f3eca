package io.starling.node.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.cli.Starling;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Needs its own process, because a shutdown hook sets the exit code. */
class DevExitCodeIT {
  @Test
  void exitsWithOneWhenANodeCannotStart(@TempDir Path directory) throws Exception {
    Path log = directory.resolve("dev.log");
    Process dev =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                Starling.class.getName(),
                "dev",
                "--nodes=1",
                "--base-port=" + DemoCommand.freeBasePort(24_500),
                "--data=" + directory,
                "--",
                "--no-such-option")
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      assertTrue(dev.waitFor(2, TimeUnit.MINUTES));
      String output = Files.readString(log);
      assertTrue(output.contains("exited before it was ready"), output);
      assertEquals(1, dev.exitValue());
    } finally {
      dev.destroyForcibly().waitFor();
    }
  }
}
