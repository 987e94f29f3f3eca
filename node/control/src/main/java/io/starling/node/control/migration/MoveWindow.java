package io.starling.node.control.migration;

import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Decides when a source starts its next move (docs/design/migration.md#pace). Most of a move's cost
 * is fixed, and fits into idle time unless many moves come at once.
 *
 * <ul>
 *   <li>Without clients there is no limit.
 *   <li>With clients, one move runs at a time. That doubles with each second in which nobody waits,
 *       and no node that the moves involve is over its threshold.
 *   <li>While requests queue at a node that a move involves, it starts only after a {@link
 *       StartPause}: the shortest, unless that queue has stood since the last move.
 *   <li>A minimum rate overrides both.
 * </ul>
 */
final class MoveWindow {
  private static final Duration DOUBLING = Duration.ofSeconds(1);
  private static final int DOUBLINGS_MAX = 10;

  /** A target tells of its queue once a move, and when it renews a grant. */
  private static final Duration TOLD_FOR = Duration.ofMillis(500);

  /** The starts that the minimum rate is owed may pile up for this long, between two rounds. */
  private static final Duration OWED_MAX = Duration.ofMillis(500);

  private final Clients clients;
  private final TreeMap<NodeId, Long> toldAtNanos = new TreeMap<>();

  /** Seen without a queue since a move last ran. Throttled nodes are seldom so all at once. */
  private final TreeSet<NodeId> caughtUp = new TreeSet<>();

  /** Each kind has its own pause, so that a long fill starves no drain and no order. */
  private final Map<MoveKind, StartPause> pauses = new EnumMap<>(MoveKind.class);

  private double bytesPerSecondMin;
  private boolean active;
  private boolean narrowed;
  private long calmSinceNanos;
  private long owedFromNanos;

  MoveWindow(Clients clients) {
    this.clients = clients;
  }

  /** Sets the rate that a deadline or the operator requires; 0 if none. */
  void require(double bytesPerSecond) {
    bytesPerSecondMin = bytesPerSecond;
  }

  /** A target has said that requests queue there. */
  void toldOfQueue(NodeId target, long nowNanos) {
    toldAtNanos.put(target, nowNanos);
  }

  /**
   * Call it before {@link #admits}.
   *
   * @param involved the nodes of the moves that run or are next; empty if there are none
   * @param moving whether any move runs
   */
  void observe(List<NodeId> involved, boolean moving, long nowNanos) {
    toldAtNanos.values().removeIf(told -> nowNanos - told >= TOLD_FOR.toNanos());
    pauses.values().removeIf(pause -> pause.isForgotten(nowNanos));
    if (moving) {
      caughtUp.clear();
    } else {
      involved.stream().filter(node -> !waitAt(node)).forEach(caughtUp::add);
    }
    if (!active) {
      owedFromNanos = nowNanos;
    }
    boolean waiting =
        clients.arePresent()
            && (waitAtAny(involved) || involved.stream().anyMatch(clients::keepBusy));
    if (!active || waiting) {
      calmSinceNanos = nowNanos;
    }
    narrowed = waiting || (narrowed && active && nowNanos - calmSinceNanos < DOUBLING.toNanos());
    active =
        !involved.isEmpty()
            || pauses.values().stream().anyMatch(each -> each.hasJustBegun(nowNanos));
  }

  /**
   * Whether a move may start now.
   *
   * @param running the moves of its kind that are getting on; for an urgent one, only the urgent
   */
  boolean admits(QueuedMove move, int running, long nowNanos) {
    if (!clients.arePresent() || (bytesPerSecondMin > 0 && nowNanos - owedFromNanos >= 0)) {
      return true;
    }
    long doublings = (nowNanos - calmSinceNanos) / DOUBLING.toNanos();
    return running < 1 << Math.min(DOUBLINGS_MAX, doublings)
        && (move.urgent() || !isPaused(move, nowNanos));
  }

  private boolean isPaused(QueuedMove move, long nowNanos) {
    StartPause pause = pauses.get(move.request().kind());
    if (pause == null || pause.isOver(nowNanos)) {
      return false;
    }
    return pause.hasJustBegun(nowNanos)
        ? move.late() || waitAtAny(move.involved())
        : move.involved().stream().anyMatch(this::isBehind);
  }

  void started(QueuedMove move, long nowNanos) {
    pauses.compute(
        move.request().kind(),
        (kind, last) ->
            last == null
                ? StartPause.first(kind, nowNanos)
                : last.next(kind, queueOf(move), nowNanos));
    caughtUp.clear();
    if (bytesPerSecondMin > 0) {
      long owed = Math.clamp(nowNanos - owedFromNanos, 0, OWED_MAX.toNanos());
      double seconds = move.work() / Math.max(1e3, bytesPerSecondMin);
      owedFromNanos = nowNanos - owed + (long) (seconds * 1e9);
    }
  }

  /** Whether clients keep the window at one move. */
  boolean isNarrowed() {
    return narrowed;
  }

  private StartPause.Queue queueOf(QueuedMove move) {
    // The clients of a target with time to spare wait for the nodes to which it forwards.
    if (move.targets().stream().filter(clients::keepBusy).anyMatch(this::isBehind)) {
      return StartPause.Queue.AT_BUSY_TARGET;
    }
    return move.involved().stream().anyMatch(this::isBehind)
        ? StartPause.Queue.AT_MEMBER
        : StartPause.Queue.NOWHERE;
  }

  /** Whether its queue has stood since the last move. */
  private boolean isBehind(NodeId node) {
    return waitAt(node) && !caughtUp.contains(node);
  }

  private boolean waitAtAny(List<NodeId> nodes) {
    return nodes.stream().anyMatch(this::waitAt);
  }

  private boolean waitAt(NodeId node) {
    return toldAtNanos.containsKey(node) || clients.waitAt(node);
  }
}
