package io.starling.chaos.benchmark.growth;

import io.starling.chaos.harness.process.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/**
 * Times the transfer of data to a new server of any product by polling it. The resolution is
 * limited by the poll interval and by how often the server updates its counts.
 */
public final class JoinTimer {
  /** The poll interval for a cluster without load. Each poll costs a few milliseconds of CPU. */
  public static final Duration FAST_POLL = Duration.ofMillis(50);

  private static final Duration QUIET = Duration.ofSeconds(4);
  private static final Duration STALLED = Duration.ofSeconds(30);
  private static final Duration JOIN_TIMEOUT = Duration.ofMinutes(2);

  /** The usual limit of a transfer. */
  public static final Duration TRANSFER_TIMEOUT = Duration.ofMinutes(6);

  /** With this fraction of an even share, the transfer may be complete. */
  private static final double NEARLY_ALL = 0.9;

  private JoinTimer() {}

  /**
   * The new server's state at one poll.
   *
   * @param copies entries that it stores
   * @param partitions any other count that changes while the transfer makes progress
   * @param idle false if the servers report a transfer in progress
   */
  public record State(boolean joined, long copies, long partitions, boolean idle) {
    public static final State UNREACHABLE = new State(false, 0, 0, false);
  }

  /** A transfer, with the {@link System#nanoTime} of the join and of the last change. */
  public record Result(Growth growth, long joinNanos, long endNanos) {}

  private record Poll(State state, long cpuMillis, long nanos) {
    static Poll of(Supplier<State> newServer, List<ServerProcess> servers) throws IOException {
      State state = newServer.get();
      long cpuMillis = 0;
      for (ServerProcess server : servers) {
        cpuMillis += server.usage().cpuMillis();
      }
      return new Poll(state, cpuMillis, System.nanoTime());
    }

    double secondsSince(Poll earlier) {
      return (nanos - earlier.nanos) / 1e9;
    }
  }

  /**
   * Polls until the transfer has finished.
   *
   * @param servers all servers whose CPU time counts, including the new one
   * @param share entries that the new server would store in an even distribution
   * @throws IOException if the server does not join, or the transfer stalls or times out
   */
  public static Result measure(
      Duration interval,
      List<ServerProcess> servers,
      Supplier<State> newServer,
      long share,
      Duration timeout)
      throws IOException, InterruptedException {
    Poll first = Poll.of(newServer, servers);
    Poll joined = first;
    while (!joined.state.joined) {
      if (joined.secondsSince(first) > JOIN_TIMEOUT.toSeconds()) {
        throw new IOException("the new node did not join within " + JOIN_TIMEOUT);
      }
      Thread.sleep(interval);
      joined = Poll.of(newServer, servers);
    }
    Poll lastEmpty = joined;
    Poll changed = joined;
    Poll now = joined;
    boolean empty = joined.state.copies == 0;
    while (!isQuiet(now, changed, share)) {
      if (now.secondsSince(joined) > timeout.plus(QUIET).toSeconds()) {
        throw unfinished(joined, now, share);
      }
      Thread.sleep(interval);
      now = Poll.of(newServer, servers);
      empty &= now.state.copies == 0;
      lastEmpty = empty ? now : lastEmpty;
      if (now.state.copies != changed.state.copies
          || now.state.partitions != changed.state.partitions) {
        changed = now;
      }
    }
    if (now.state.copies < share * NEARLY_ALL) {
      throw unfinished(joined, now, share);
    }
    return new Result(growth(joined, lastEmpty, changed), joined.nanos, changed.nanos);
  }

  private static IOException unfinished(Poll joined, Poll now, long share) {
    return new IOException(
        String.format(
            Locale.ROOT,
            "the join was unfinished after %.0f s, with %,d of about %,d entries",
            now.secondsSince(joined),
            now.state.copies,
            share));
  }

  private static boolean isQuiet(Poll now, Poll changed, long share) {
    Duration limit = now.state.copies >= share * NEARLY_ALL ? QUIET : STALLED;
    return now.state.idle && now.secondsSince(changed) > limit.toSeconds();
  }

  private static Growth growth(Poll joined, Poll lastEmpty, Poll end) {
    double copies = (double) end.state.copies;

    double cpuMicros = (end.cpuMillis - joined.cpuMillis) * 1e3 / copies;
    return new Growth(copies, end.secondsSince(joined), end.secondsSince(lastEmpty), cpuMicros);
  }
}
