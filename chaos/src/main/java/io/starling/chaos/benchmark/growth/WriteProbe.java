package io.starling.chaos.benchmark.growth;

import io.starling.chaos.harness.load.PacedLoad;
import io.starling.node.admin.NodeReport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Writes one key every 2 ms without waiting for replies, and records when writes are acknowledged.
 * A broken connection shows as a gap that lasts until the end.
 */
final class WriteProbe implements AutoCloseable {
  private static final long INTERVAL_NANOS = 2_000_000;

  private final InlineConnection connection;
  private final PacedLoad writer = new PacedLoad();
  private final List<Long> acknowledged = new ArrayList<>();
  private final Map<String, Long> failures = new TreeMap<>();

  private WriteProbe(InlineConnection connection) {
    this.connection = connection;
  }

  static WriteProbe start(NodeReport node, String key, @Nullable String password)
      throws IOException {
    WriteProbe probe = new WriteProbe(InlineConnection.open(node.host(), node.port(), password));
    String command = "SET " + key + " " + "x".repeat(Growth.VALUE_BYTES);
    probe.writer.start(
        0,
        dueNanos -> {
          probe.connection.send(command);
          return dueNanos + INTERVAL_NANOS;
        });
    Thread.ofPlatform().daemon().start(probe::read);
    return probe;
  }

  private void read() {
    try {
      connection.replies().lines().forEach(this::record);
    } catch (UncheckedIOException closed) {
      writer.close();
    }
  }

  private synchronized void record(String reply) {
    if (reply.startsWith("+")) {
      acknowledged.add(System.nanoTime());
    } else {
      failures.merge(reply.substring(1).split(" ", 2)[0], 1L, Long::sum);
    }
  }

  /** Failed writes by error code. */
  synchronized Map<String, Long> failures() {
    return new TreeMap<>(failures);
  }

  synchronized double longestGapMillis(long beginNanos, long endNanos) {
    return longestGap(acknowledged, beginNanos, endNanos) / 1e6;
  }

  /**
   * The longest gap between ascending events that overlaps an interval. Before the first event and
   * after the last, the interval's bounds count as events.
   */
  static long longestGap(List<Long> events, long beginNanos, long endNanos) {
    long longest = 0;
    long last = beginNanos;
    for (long event : events) {
      if (event - beginNanos > 0) {
        longest = Math.max(longest, event - last);
      }
      if (event - endNanos >= 0) {
        return longest;
      }
      last = event;
    }
    return Math.max(longest, endNanos - Math.max(last, beginNanos));
  }

  @Override
  public void close() throws IOException {
    writer.close();
    connection.close();
  }
}
