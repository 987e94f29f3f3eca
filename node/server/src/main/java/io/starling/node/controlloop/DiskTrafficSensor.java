package io.starling.node.controlloop;

import io.starling.node.load.DiskTraffic;
import io.starling.node.load.WriteAmplification;
import io.starling.node.platform.ProcessIo;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Reads disk traffic from the kernel, or estimates it from the journal where there is no count. */
final class DiskTrafficSensor {
  private final Path root;
  private final LongSupplier journalBytes;
  private final boolean kernelCounts;
  private DiskTraffic last = DiskTraffic.NONE;
  private boolean wasScratch;
  private long ignoredReadBytes;
  private long ignoredWrittenBytes;

  DiskTrafficSensor(Path root, LongSupplier journalBytes) {
    this.root = root;
    this.journalBytes = journalBytes;
    this.kernelCounts = readKernel();
  }

  /**
   * A failed read repeats the last one: changing the source would look like a burst.
   *
   * @param scratch whether scratch work is under way. The kernel counts that too, so its count is
   *     ignored until the first read after the work
   */
  DiskTraffic read(boolean scratch) {
    if (!kernelCounts) {
      return new DiskTraffic(0, WriteAmplification.NOMINAL * journalBytes.getAsLong());
    }
    DiskTraffic before = last;
    readKernel();
    if (scratch || wasScratch) {
      ignoredReadBytes += last.readBytes() - before.readBytes();
      ignoredWrittenBytes += last.writtenBytes() - before.writtenBytes();
    }
    wasScratch = scratch;
    return new DiskTraffic(
        last.readBytes() - ignoredReadBytes, last.writtenBytes() - ignoredWrittenBytes);
  }

  private boolean readKernel() {
    Optional<ProcessIo> counts = ProcessIo.read(root);
    counts.ifPresent(io -> last = new DiskTraffic(io.readBytes(), io.writtenBytes()));
    return counts.isPresent();
  }
}
