package io.starling.chaos.benchmark.growth;

import io.starling.chaos.harness.load.PacedLoad;
import io.starling.node.admin.NodeReport;
import io.starling.node.command.reply.Reply;
import io.starling.node.remote.Endpoint;
import io.starling.node.remote.RespClient;
import io.starling.node.settings.HostAndPort;
import java.io.IOException;
import java.time.Duration;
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

  /** Far above any gap worth measuring. */
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private final RespClient connection;
  private final PacedLoad writer = new PacedLoad();
  private final List<Long> acknowledged = new ArrayList<>();
  private final Map<String, Long> failures = new TreeMap<>();

  private WriteProbe(RespClient connection) {
    this.connection = connection;
  }

  static WriteProbe start(NodeReport node, String key, @Nullable String password)
      throws IOException {
    Endpoint port = Endpoint.plain(new HostAndPort(node.host(), node.port()), password);
    WriteProbe probe = new WriteProbe(RespClient.connect(port, TIMEOUT));
    List<byte[]> command = RespClient.words("SET", key, "x".repeat(Growth.VALUE_BYTES));
    probe.writer.start(
        0,
        dueNanos -> {
          probe.connection.send(command);
          probe.connection.flush();
          return dueNanos + INTERVAL_NANOS;
        });
    Thread.ofPlatform().daemon().start(probe::read);
    return probe;
  }

  private void read() {
    try {
      while (true) {
        record(connection.read());
      }
    } catch (IOException closed) {
      writer.close();
    }
  }

  private synchronized void record(Reply reply) {
    if (reply instanceof Reply.Failure failure) {
      failures.merge(failure.line().split(" ", 2)[0], 1L, Long::sum);
    } else {
      acknowledged.add(System.nanoTime());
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
