package io.starling.chaos.evaluation.lapse;

import java.io.IOException;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * Collects the nodes' decision logs. A node keeps only its last few hundred decisions, so the logs
 * are polled during the run. Thread-safe.
 */
final class ReportedDecisions {
  private final List<Log> logs;
  private final ConcurrentSkipListSet<String> lines = new ConcurrentSkipListSet<>();

  /** The decision log of one node. */
  @FunctionalInterface
  interface Log {
    String read() throws IOException;
  }

  ReportedDecisions(List<Log> logs) {
    this.logs = List.copyOf(logs);
  }

  /** Asks all nodes; one that is too busy to answer is asked again the next time. */
  void ask() {
    for (Log log : logs) {
      try {
        add(log);
      } catch (IOException busy) {
        // What it has decided meanwhile, it still knows then.
      }
    }
  }

  /**
   * Asks all nodes once more.
   *
   * @return every line of their logs, once
   * @throws IOException if one does not answer
   */
  Collection<String> all() throws IOException {
    for (Log log : logs) {
      add(log);
    }
    return Collections.unmodifiableSet(lines);
  }

  private void add(Log log) throws IOException {
    log.read().lines().forEach(lines::add);
  }
}
