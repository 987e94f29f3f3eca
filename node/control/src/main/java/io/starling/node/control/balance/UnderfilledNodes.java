package io.starling.node.control.balance;

import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Detects new or returned nodes that should receive segments by count. A node that is busy with few
 * segments is not underfilled, nor is one that shed them for a past or coming peak.
 *
 * <pre>
 * (any)   -> FILLING: low load, and under a quarter of its fair share of copies or primary roles
 * FILLING -> RESTING: busier than the others a minute after it first was (it gets nothing while it
 *                     is), no progress for minutes, or filled
 * FILLING -> (any):   there was nothing to move to it
 * FILLING -> FILLING: after it has ailed or been away, whatever its load, if its share is small
 * RESTING -> (any):   after five minutes, or when it ails
 * </pre>
 */
final class UnderfilledNodes {
  private static final double UNDERFILLED = 0.25;

  /** Of its capacity; who uses no more than that has little to do whatever the others do. */
  static final double IDLE = 0.2;

  private static final double BUSIER_THAN_OTHERS = 1.1;

  /** A new process is busy for a while with compiling, which says nothing about its segments. */
  private static final Duration BUSY_MAX = Duration.ofMinutes(1);

  private static final Duration STANDSTILL_MAX = Duration.ofMinutes(3);
  private static final Duration REST = Duration.ofMinutes(5);
  private static final int INTERRUPTED_MAX = 1024;

  private final TreeMap<NodeId, Filling> filling = new TreeMap<>();
  private final TreeMap<NodeId, Long> restsUntilNanos = new TreeMap<>();

  /** A new process with part of its copies looks too busy for a fill to begin. Oldest first. */
  private final SequencedSet<NodeId> interrupted = new LinkedHashSet<>();

  /**
   * What a node has.
   *
   * @param copies in parts of its fair share
   * @param roles in parts of its fair share
   * @param utilisation of what its segments keep it busiest with
   */
  record Share(double copies, double roles, double utilisation, boolean hasShed) {
    Share(double copies, double roles, double utilisation) {
      this(copies, roles, utilisation, false);
    }

    boolean isSmall() {
      return !hasShed && (copies < UNDERFILLED || roles < UNDERFILLED);
    }
  }

  /**
   * @param sinceNanos when its share last changed
   * @param firstBusyNanos when it was first busier than the others, if ever
   */
  private record Filling(
      Share last, boolean brought, long sinceNanos, @Nullable Long firstBusyNanos) {}

  /** Takes what all nodes have now; answers which of them are to be filled now. */
  SortedSet<NodeId> observe(Map<NodeId, Share> shares, long nowNanos) {
    double mean = shares.values().stream().mapToDouble(Share::utilisation).average().orElse(0);
    List.copyOf(filling.keySet()).stream()
        .filter(node -> !shares.containsKey(node))
        .forEach(this::interrupt);
    restsUntilNanos.values().removeIf(until -> nowNanos - until >= 0);
    shares.forEach((node, share) -> {
      Filling before = filling.get(node);
      if (before != null) {
        goOn(node, before, share, mean, nowNanos);
      } else if ((interrupted.remove(node) && share.isSmall())
          || (isUnderfilled(share, mean) && !restsUntilNanos.containsKey(node))) {
        filling.put(node, new Filling(share, false, nowNanos, null));
      }
    });
    SortedSet<NodeId> toFill = new TreeSet<>(filling.keySet());
    toFill.removeIf(node -> isBusy(Objects.requireNonNull(shares.get(node)), mean));
    return toFill;
  }

  private static boolean isUnderfilled(Share share, double mean) {
    return share.isSmall() && share.utilisation() <= Math.max(IDLE, mean / 2);
  }

  private static boolean isBusy(Share share, double mean) {
    return share.utilisation() > Math.max(IDLE, BUSIER_THAN_OTHERS * mean);
  }

  private void goOn(NodeId node, Filling before, Share now, double mean, long nowNanos) {
    Long firstBusy = before.firstBusyNanos;
    boolean staysBusy = false;
    if (isBusy(now, mean)) {
      firstBusy = Objects.requireNonNullElse(firstBusy, nowNanos);
      staysBusy = nowNanos - firstBusy >= BUSY_MAX.toNanos();
    }
    boolean moves = now.copies() != before.last.copies() || now.roles() != before.last.roles();
    if (staysBusy || (!moves && nowNanos - before.sinceNanos > STANDSTILL_MAX.toNanos())) {
      filling.remove(node);
      restsUntilNanos.put(node, nowNanos + REST.toNanos());
    } else {
      long since = moves ? nowNanos : before.sinceNanos;
      filling.put(node, new Filling(now, moves || before.brought, since, firstBusy));
    }
  }

  /** A node that gives up its share for its health gets it back as soon as it has recovered. */
  void ails(NodeId node) {
    interrupt(node);
    restsUntilNanos.remove(node);
  }

  private void interrupt(NodeId node) {
    if (filling.remove(node) != null
        && interrupted.add(node)
        && interrupted.size() > INTERRUPTED_MAX) {
      interrupted.removeFirst();
    }
  }

  /** A fill gives a far node no roles, so it must not rest once it is near. */
  void wasFar(NodeId node) {
    restsUntilNanos.remove(node);
  }

  boolean isFilling() {
    return !filling.isEmpty();
  }

  boolean isFilling(NodeId node) {
    return filling.containsKey(node);
  }

  /** Nothing more is to be brought to a node. */
  void filled(NodeId node, long nowNanos) {
    Filling ended = filling.remove(node);
    if (ended != null && ended.brought) {
      restsUntilNanos.put(node, nowNanos + REST.toNanos());
    }
  }
}
