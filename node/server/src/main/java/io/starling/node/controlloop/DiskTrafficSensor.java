package io.starling.node.controlloop;

import io.starling.node.load.DiskTraffic;
import io.starling.node.load.WriteAmplification;
import io.starling.node.platform.ProcessIo;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Reads disk traffic from the kernel, or estimates it from the journal where there is no count.
 *
 * <p>A buffered change may reach its file hours later, in a burst. Its cost is counted when it is
 * buffered, so that the traffic follows the load.
 */
final class DiskTrafficSensor {
  private final Path root;
  private final LongSupplier journalBytes;
  private final LongSupplier owedBytes;
  private final boolean kernelCounts;
  private DiskTraffic last = DiskTraffic.NONE;
  private boolean wasScratch;
  private long ignoredReadBytes;
  private long ignoredWrittenBytes;
  private long reportedWrittenBytes;

  /**
   * @param owedBytes that the disk will get for the changes that are buffered now
   */
  DiskTrafficSensor(Path root, LongSupplier journalBytes, LongSupplier owedBytes) {
    this.owedBytes = owedBytes;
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
    long written = last.writtenBytes() - ignoredWrittenBytes + owedBytes.getAsLong();
    if (written < reportedWrittenBytes) {
      // Changes have cost less than was counted for them. That must not hide later traffic.
      ignoredWrittenBytes -= reportedWrittenBytes - written;
    }
    reportedWrittenBytes = Math.max(written, reportedWrittenBytes);
    return new DiskTraffic(last.readBytes() - ignoredReadBytes, reportedWrittenBytes);
  }

  private boolean readKernel() {
    Optional<ProcessIo> counts = ProcessIo.read(root);
    counts.ifPresent(io -> last = new DiskTraffic(io.readBytes(), io.writtenBytes()));
    return counts.isPresent();
  }
}
