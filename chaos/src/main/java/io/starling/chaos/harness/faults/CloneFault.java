package io.starling.chaos.harness.faults;

import io.starling.chaos.harness.process.Directories;
import io.starling.chaos.harness.process.HostCommand;
import io.starling.chaos.harness.process.ServerProcess;
import io.starling.chaos.harness.process.StarlingNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** A second process starts from a snapshot of a running node's data directory. */
final class CloneFault {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final int LOG_LINES = 20;

  private CloneFault() {}

  static Undo start(Scene scene) throws IOException {
    ServerProcess original = scene.node();
    Path data = original.server().data();
    Path snapshot = data.resolveSibling(data.getFileName() + "-copy");
    original.pause();
    try {
      String _ = HostCommand.run(TIMEOUT, "cp", "-aT", data.toString(), snapshot.toString());
    } finally {
      original.resume();
    }
    ServerProcess clone = original.beside(StarlingNode.copy(original.server(), snapshot));
    clone.start();
    return () -> {
      try (clone) {
        if (!clone.awaitEnd(TIMEOUT) || !Files.exists(snapshot.resolve("cloned"))) {
          throw new IOException(
              clone.server().name() + " did not refuse to join:\n" + clone.logTail(LOG_LINES));
        }
      }
      Directories.delete(snapshot);
    };
  }
}
