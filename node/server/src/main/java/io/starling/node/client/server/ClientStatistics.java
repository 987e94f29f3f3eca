package io.starling.node.client.server;

import io.starling.node.client.server.ServerFacts.KeyEvents;
import io.starling.node.client.stats.CommandStatistics;
import io.starling.node.metrics.LoopMetrics;
import io.starling.node.metrics.NodeMetrics;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/**
 * Counts clients, and tells what they did since the start or the last {@link #reset}. Any thread.
 */
public final class ClientStatistics {
  private final NodeMetrics metrics;
  private final Supplier<KeyEvents> segmentEvents;
  private final CommandStatistics commands;
  private final AtomicInteger connected = new AtomicInteger();
  private final AtomicInteger blocked = new AtomicInteger();
  private final LongAdder accepted = new LongAdder();
  private final LongAdder rejected = new LongAdder();
  private volatile Counts atReset = Counts.NONE;
  private volatile KeyEvents keyEventsAtReset = new KeyEvents(0, 0, 0, 0, 0);

  /**
   * @param segmentEvents see {@link ServerFacts#keyEvents}
   */
  public ClientStatistics(
      Supplier<KeyEvents> segmentEvents, NodeMetrics metrics, CommandStatistics commands) {
    this.commands = commands;
    this.segmentEvents = segmentEvents;
    this.metrics = metrics;
    metrics.gauge("clients.connected", "Open client connections.", connected::get);
    metrics.gauge("clients.blocked", "Clients that wait in a blocking command.", blocked::get);
    metrics.total("clients.accepted", "Client connections accepted.", accepted::sum);
    metrics.total("clients.rejected", "Client connections rejected.", rejected::sum);
    metrics.total("keyspace.hits", "Lookups that found a key.", () -> keyEventsSinceStart().hits());
    metrics.total(
        "keyspace.misses", "Lookups that found no key.", () -> keyEventsSinceStart().misses());
    metrics.total(
        "keys.expired", "Keys expired as primary.", () -> keyEventsSinceStart().expired());
    metrics.total(
        "keys.evicted", "Keys evicted as primary.", () -> keyEventsSinceStart().evicted());
  }

  /**
   * What clients did in some time.
   *
   * @param accepted connections let in
   * @param rejected connections turned away because there were too many
   * @param commands of any kind
   * @param errors commands answered with an error of any kind
   * @param inputBytes received
   * @param outputBytes sent
   */
  public record Counts(
      long accepted, long rejected, long commands, long errors, long inputBytes, long outputBytes) {
    static final Counts NONE = new Counts(0, 0, 0, 0, 0, 0);

    Counts minus(Counts earlier) {
      return new Counts(
          accepted - earlier.accepted,
          rejected - earlier.rejected,
          commands - earlier.commands,
          errors - earlier.errors,
          inputBytes - earlier.inputBytes,
          outputBytes - earlier.outputBytes);
    }
  }

  /** A client came, unless there are {@code connectedMax} already: then false. */
  public boolean connect(int connectedMax) {
    if (connected.incrementAndGet() > connectedMax) {
      connected.decrementAndGet();
      rejected.increment();
      return false;
    }
    accepted.increment();
    return true;
  }

  /** A client that was let in left. */
  public void disconnect() {
    connected.decrementAndGet();
  }

  public void addBlocked(int change) {
    blocked.addAndGet(change);
  }

  int blocked() {
    return blocked.get();
  }

  /** Clients that are connected now. */
  public int connected() {
    return connected.get();
  }

  /** What clients did since the start, or the last reset. */
  public Counts counts() {
    return sinceStart().minus(atReset);
  }

  /** CONFIG RESETSTAT: {@link #counts} begin again at zero; the metrics only grow. */
  public void reset() {
    atReset = sinceStart();
    keyEventsAtReset = keyEventsSinceStart();
    commands.reset();
  }

  public CommandStatistics commands() {
    return commands;
  }

  /** Since the start or the last reset. */
  KeyEvents keyEvents() {
    KeyEvents baseline = keyEventsAtReset;
    return keyEventsSinceStart().minus(baseline);
  }

  private KeyEvents keyEventsSinceStart() {
    KeyEvents segments = segmentEvents.get();
    return new KeyEvents(
        segments.hits() + commands.hits(),
        segments.misses() + commands.misses(),
        segments.expired(),
        segments.evicted(),
        segments.expiredFields());
  }

  private Counts sinceStart() {
    return new Counts(
        accepted.sum(),
        rejected.sum(),
        metrics.sum(LoopMetrics::commands),
        metrics.sum(LoopMetrics::failures)
            + metrics.sum(LoopMetrics::unknowns)
            + commands.handledErrors(),
        metrics.sum(LoopMetrics::inputBytes),
        metrics.sum(LoopMetrics::outputBytes));
  }
}
