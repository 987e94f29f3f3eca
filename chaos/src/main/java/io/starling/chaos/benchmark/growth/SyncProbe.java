package io.starling.chaos.benchmark.growth;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.HdrHistogram.Histogram;

/**
 * How long the disk takes to sync a small record, with nothing of a node in between. No seal ends
 * sooner: a majority notes on disk who leads next. A thread of its own writes.
 */
final class SyncProbe implements AutoCloseable {
  private static final Duration INTERVAL = Duration.ofMillis(50);
  private static final int RECORD_BYTES = 200;
  private static final int DIGITS = 3;

  private final FutureTask<Histogram> syncs;
  private volatile boolean over;

  private SyncProbe(Path path) {
    this.syncs = new FutureTask<>(() -> measure(path));
  }

  /** Begins, with a file on the disk of the nodes. */
  static SyncProbe begin(Path path) {
    SyncProbe probe = new SyncProbe(path);
    Thread.ofPlatform().daemon().name("sync-probe").start(probe.syncs);
    return probe;
  }

  /** A slow sync counts for all that were due meanwhile: a seal may come at any moment. */
  private Histogram measure(Path path) throws IOException, InterruptedException {
    Histogram nanos = new Histogram(DIGITS);
    try (FileChannel file =
        FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      while (!over) {
        long begin = System.nanoTime();
        file.write(ByteBuffer.allocate(RECORD_BYTES), 0);
        file.force(false);
        nanos.recordValueWithExpectedInterval(System.nanoTime() - begin, INTERVAL.toNanos());
        Thread.sleep(INTERVAL);
      }
    }
    return nanos;
  }

  /** Ends, and answers how long the syncs took, in nanoseconds. */
  Histogram end() throws IOException, InterruptedException {
    close();
    try {
      return syncs.get();
    } catch (ExecutionException failed) {
      throw new IOException("the disk does not sync", failed);
    }
  }

  @Override
  public void close() {
    over = true;
  }
}
