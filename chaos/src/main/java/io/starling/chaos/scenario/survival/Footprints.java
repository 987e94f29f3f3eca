package io.starling.chaos.scenario.survival;

import io.starling.chaos.harness.process.ProcessUsage;
import io.starling.chaos.harness.process.ServerProcess;
import java.io.IOException;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * What the busiest node holds of the machine: what grows here from fault to fault is never given
 * back. Nodes that were restarted meanwhile are compared with the busiest one before.
 */
record Footprints(long files, long threads, long mebibytes) {
  /** Copies that have moved, and connections to a node that has joined. */
  private static final int FILES_MORE = 400;

  private static final int THREADS_MORE = 16;

  /** The heap has grown to what it needs: it begins small, and ends at a gibibyte at the latest. */
  private static final int MEBIBYTES_MORE = 512;

  static Footprints of(List<ServerProcess> nodes) throws IOException {
    long files = 0;
    long threads = 0;
    long bytes = 0;
    for (ServerProcess node : nodes) {
      ProcessUsage usage = node.usage();
      files = Math.max(files, usage.files());
      threads = Math.max(threads, usage.threads());
      bytes = Math.max(bytes, usage.ownBytes());
    }
    return new Footprints(files, threads, bytes >> 20);
  }

  /** Whether all this is still about the same. */
  Check comparedWith(Footprints before) {
    boolean same =
        grew(before, Footprints::files) <= FILES_MORE
            && grew(before, Footprints::threads) <= THREADS_MORE
            && grew(before, Footprints::mebibytes) <= MEBIBYTES_MORE;
    return new Check(
        "no node has leaked files, threads or memory",
        same,
        "highest per node: %d files (was %d), %d threads (was %d), %,d MiB (was %,d)"
            .formatted(files, before.files, threads, before.threads, mebibytes, before.mebibytes));
  }

  private long grew(Footprints before, ToLongFunction<Footprints> figure) {
    return figure.applyAsLong(this) - figure.applyAsLong(before);
  }
}
