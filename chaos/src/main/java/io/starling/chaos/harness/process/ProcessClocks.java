package io.starling.chaos.harness.process;

import io.starling.node.loop.NodeClock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * The clocks that one process sees, see {@link ClockLibrary}: what they show is in a file that the
 * process maps, whose layout is in {@code clocks.c}. What is said holds at once, until it ends.
 */
public final class ProcessClocks {
  private static final int LATEST_AT = Long.BYTES;
  private static final int PACES_AT = 2 * Long.BYTES;
  private static final int PACE_BYTES = 3 * Long.BYTES;
  private static final long MILLION = 1_000_000;

  /** Until a new pace begins: it must be in the file by then, or the clock would jump. */
  private static final long NOTICE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final Path file;

  ProcessClocks(Path file) {
    this.file = file;
  }

  /** Sets the time of day. */
  public void set(Duration ahead) throws IOException {
    try (FileChannel told = open()) {
      write(told, 0, ahead.toNanos());
    }
  }

  /**
   * Lets the time since the start of the machine, by which leases are measured, pass at another
   * pace. It goes on from what it shows.
   *
   * @param ppm parts of a million by which it is faster; less than 0: slower; 0: as it should be
   */
  public void drift(int ppm) throws IOException {
    try (FileChannel told = open()) {
      long latest = read(told, LATEST_AT);
      long since = NodeClock.system().monotonicNanos() + NOTICE_NANOS;
      long paceAt = PACES_AT + latest * PACE_BYTES;
      long passed = since - read(told, paceAt);
      long ahead =
          read(told, paceAt + Long.BYTES) + passed * read(told, paceAt + 2 * Long.BYTES) / MILLION;
      write(told, PACES_AT + (1 - latest) * PACE_BYTES, since, ahead, ppm);
      write(told, LATEST_AT, 1 - latest);
    }
  }

  private FileChannel open() throws IOException {
    return FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
  }

  private static long read(FileChannel told, long at) throws IOException {
    ByteBuffer value = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.nativeOrder());
    int read = told.read(value, at);
    if (read != Long.BYTES) {
      throw new IOException("short read of " + read + " B at offset " + at);
    }
    return value.getLong(0);
  }

  private static void write(FileChannel told, long at, long... values) throws IOException {
    ByteBuffer bytes =
        ByteBuffer.allocate(values.length * Long.BYTES).order(ByteOrder.nativeOrder());
    for (long value : values) {
      bytes.putLong(value);
    }
    int _ = told.write(bytes.flip(), at);
  }
}
