package io.starling.chaos.scenario.decline;

import io.starling.chaos.harness.process.ServerProcess;
import io.starling.chaos.harness.process.TamperedCalls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lets each sync of a node take longer. Only the thread that syncs is held up: the others run as
 * fast as ever, as they do on a machine whose disk dies.
 */
final class SlowingDisk implements AutoCloseable {
  private static final String THREAD = "starling-disk";

  private final ServerProcess node;
  private @Nullable TamperedCalls syncs;

  SlowingDisk(ServerProcess node) {
    this.node = node;
  }

  /** From now on each sync takes so much longer than the disk needs. */
  void delay(Duration more) throws IOException, InterruptedException {
    close();
    String how = "delay_enter=" + more.toNanos() / 1_000;
    syncs = TamperedCalls.ofThread(thread(), TamperedCalls.SYNCS, how);
  }

  private long thread() throws IOException {
    List<Path> threads;
    try (Stream<Path> all = Files.list(Path.of("/proc/" + node.pid() + "/task"))) {
      threads = all.toList();
    }
    for (Path thread : threads) {
      if (Files.readString(thread.resolve("comm")).strip().equals(THREAD)) {
        return Long.parseLong(String.valueOf(thread.getFileName()));
      }
    }
    throw new IOException(node.server().name() + " has no thread " + THREAD);
  }

  @Override
  public void close() {
    if (syncs != null) {
      syncs.close();
      syncs = null;
    }
  }
}
