package io.starling.node.platform;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/** How long the calling thread has waited for a processor or its CPU quota, as Linux counts it. */
public final class RunQueueTime {
  private static final String FILE = "/proc/thread-self/schedstat";
  private static final int LINE_BYTES_MAX = 80;

  private long nanos;

  /** The total so far. It stays as it is while the system does not tell. */
  public long read() {
    try (InputStream file = new FileInputStream(FILE)) {
      String[] fields =
          new String(file.readNBytes(LINE_BYTES_MAX), StandardCharsets.US_ASCII).split(" ", -1);
      nanos = fields.length > 1 ? Long.parseLong(fields[1]) : nanos;
      return nanos;
    } catch (IOException | NumberFormatException unavailable) {
      return nanos;
    }
  }
}
