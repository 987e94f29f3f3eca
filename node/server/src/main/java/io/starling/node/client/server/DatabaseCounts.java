package io.starling.node.client.server;

import io.starling.node.command.reply.Reply;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** The keys of one database in some segments, and the mean time to live of those that expire. */
public record DatabaseCounts(
    long keys, long expiring, double meanTtlMillis, long withExpiringFields) {
  static final DatabaseCounts NONE = new DatabaseCounts(0, 0, 0, 0);

  private static final int FIGURES = 3;

  /** Reads the reply to {@code segment.stats}. */
  static List<DatabaseCounts> parse(List<Reply> figures) {
    List<DatabaseCounts> databases = new ArrayList<>();
    for (int i = 0; i + FIGURES <= figures.size(); i += FIGURES) {
      databases.add(
          new DatabaseCounts(
              number(figures.get(i)),
              number(figures.get(i + 1)),
              (double) number(figures.get(i + 2)),
              figures.getLast() instanceof Reply.Array(List<Reply> hashes)
                  ? number(hashes.get(i / FIGURES))
                  : 0));
    }
    return databases;
  }

  /**
   * Updates a segment's last answer from its local copy. That counts all databases together, so the
   * change is put down to the database that had the most keys.
   */
  static List<DatabaseCounts> estimate(List<DatabaseCounts> last, ServerFacts.KeyCounts local) {
    List<DatabaseCounts> databases = new ArrayList<>(last.isEmpty() ? List.of(NONE) : last);
    DatabaseCounts sum = databases.stream().reduce(NONE, DatabaseCounts::plus);
    DatabaseCounts largest =
        Collections.max(databases, Comparator.comparingLong(DatabaseCounts::keys));
    databases.set(
        databases.indexOf(largest),
        new DatabaseCounts(
            Math.max(0, largest.keys + local.count() - sum.keys),
            Math.max(0, largest.expiring + local.expiring() - sum.expiring),
            largest.meanTtlMillis,
            largest.withExpiringFields));
    return databases;
  }

  /** A mean of 0 is unknown, and the other one stands for it. */
  DatabaseCounts plus(DatabaseCounts other) {
    double mean;
    if (!other.hasMean()) {
      mean = meanTtlMillis;
    } else if (!hasMean()) {
      mean = other.meanTtlMillis;
    } else {
      mean =
          (meanTtlMillis * expiring + other.meanTtlMillis * other.expiring)
              / (expiring + other.expiring);
    }
    return new DatabaseCounts(
        keys + other.keys,
        expiring + other.expiring,
        mean,
        withExpiringFields + other.withExpiringFields);
  }

  private boolean hasMean() {
    return expiring > 0 && meanTtlMillis > 0;
  }

  private static long number(Reply figure) {
    return figure instanceof Reply.Number(long value) ? value : 0;
  }
}
