package io.starling.chaos.scenario.decline;

import io.starling.chaos.harness.process.MemoryPressure;
import io.starling.chaos.harness.process.ServerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A node that gets worse: its disk slows down, its container runs short of memory, and others take
 * its processors. Each node has a container of its own, or all would feel what one of them lacks.
 */
final class Decline implements AutoCloseable {
  /** From what any disk has now and then to one that nobody can work with. */
  private static final List<Integer> SYNC_MILLIS = List.of(50, 100, 200, 300, 400, 600, 800, 1_000);

  /** Of all processors, from one step to the next, and at most: it can still hand over. */
  private static final double SHARE_A_STEP = 0.15;

  private static final double SHARE_MAX = 0.7;

  private final Set<Trouble> troubles;
  private final SlowingDisk disk;
  private final StolenProcessors processors;
  private final List<MemoryPressure> containers = new ArrayList<>();
  private int steps;

  /**
   * @param troubles that it has
   * @param nodes of which the last gets worse
   * @param directory for a file
   */
  Decline(Set<Trouble> troubles, List<ServerProcess> nodes, Path directory) throws IOException {
    this.troubles = troubles;
    this.disk = new SlowingDisk(nodes.getLast());
    this.processors = new StolenProcessors(nodes.getLast());
    if (!troubles.contains(Trouble.MEMORY)) {
      return;
    }
    for (ServerProcess node : nodes) {
      String name = "starling-decline-" + node.pid();
      containers.add(MemoryPressure.around(name, node.pid(), directory.resolve(name)));
    }
  }

  /** Whether it can get worse still. */
  boolean goesOn() {
    return steps < SYNC_MILLIS.size();
  }

  /** Gets worse by one step. */
  String worsen() throws IOException, InterruptedException {
    int millis = SYNC_MILLIS.get(steps++);
    List<String> now = new ArrayList<>();
    if (troubles.contains(Trouble.DISK)) {
      disk.delay(Duration.ofMillis(millis));
      now.add("syncs delayed by %,d ms".formatted(millis));
    }
    if (troubles.contains(Trouble.MEMORY)) {
      containers.getLast().worsen();
      now.add("%d processes compete for memory".formatted(steps));
    }
    if (troubles.contains(Trouble.STEAL)) {
      double share = Math.min(SHARE_MAX, SHARE_A_STEP * steps);
      processors.take(share);
      now.add("CPU steal at %.0f%%".formatted(100 * share));
    }
    return String.join(", ", now);
  }

  /** Time passes; to be called again and again. */
  void pass() throws IOException {
    processors.pass();
  }

  @Override
  public void close() {
    disk.close();
    processors.close();
    containers.forEach(MemoryPressure::close);
  }
}
