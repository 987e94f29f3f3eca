package io.starling.node.transaction.participant;

import io.starling.node.command.argument.Limits;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.LargeLock;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.node.transaction.StepStatus;
import io.starling.storage.entry.Key;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The requests that wait for locks at one primary, first come first served. A waiting request holds
 * back the later ones of its connection.
 */
public final class LockQueue {
  /**
   * Longer than the locks of a dead driver's first attempt last, and shorter than a request's
   * timeout.
   */
  public static final Duration WAIT_MAX = Duration.ofMillis(1_500);

  /** A waiter for a large request is handed back after this time, so that it does not time out. */
  private static final Duration LARGE_WAIT = Duration.ofMillis(500);

  private static final int WAITING_MAX = 16_384;
  private static final int EVALUATIONS_PER_TURN = 256;

  /** Waiters have passed admission control at no cost, and together could outlast a lease. */
  private static final long TICK_WORK_UNITS = Limits.WORK_UNITS_MAX / 10;

  /** The primary. */
  public interface Server {
    /** Whether a request should wait for earlier writes, which may take until a later tick. */
    boolean isBacklogged(SegmentRequest request);

    /** Submits the request again, with the wait as its receiver; false if it is not served here. */
    boolean resubmit(LockWait wait);

    /** Calls {@link #resume} at the end of the turn. */
    void resumeSoon();
  }

  private final LockTable locks;
  private final Server server;
  private final LinkedHashSet<LockWait> waiting = new LinkedHashSet<>();
  private final Map<Long, Deque<LockWait>> byConnection = new LinkedHashMap<>();
  private final Map<Key, TreeSet<LockWait>> byClaim = new LinkedHashMap<>();
  private @Nullable LockWait running;
  private long nextTicket;
  private long tickWorkUnits;

  public LockQueue(LockTable locks, Server server) {
    this.locks = locks;
    this.server = server;
  }

  public boolean isEmpty() {
    return waiting.isEmpty();
  }

  /** The wait of a resubmitted request, or a new one that is not yet queued. */
  public LockWait waitOf(SegmentRequest request, ReplyReceiver receiver, long nowNanos) {
    return receiver instanceof LockWait wait
        ? wait
        : new LockWait(locks, request, receiver, nextTicket++, nowNanos);
  }

  /** Queues a new request if an earlier one of its connection waits. */
  public boolean holdsBack(SegmentRequest request, ReplyReceiver receiver, long nowNanos) {
    if (waiting.isEmpty()
        || receiver instanceof LockWait
        || !byConnection.containsKey(request.connection())) {
      return false;
    }
    add(waitOf(request, receiver, nowNanos));
    if (running != null) {
      server.resumeSoon();
    }
    return true;
  }

  /** Queues a request; one that was resubmitted keeps its place. */
  public void add(LockWait wait) {
    if (waiting.size() >= WAITING_MAX && !waiting.contains(wait)) {
      wait.receive(Reply.failure(ErrorCode.BUSY, "too many requests are waiting for locks"));
      return;
    }
    SegmentRequest request = wait.request();
    if (waiting.add(wait)
        && request.connection() != SegmentRequest.UNORDERED
        && !request.isTransactionStep()) {
      byConnection.computeIfAbsent(request.connection(), _ -> new ArrayDeque<>()).add(wait);
    }
    wait.claims()
        .forEach(key ->
            byClaim.computeIfAbsent(key, _ -> new TreeSet<>(LockWait.OLDEST_FIRST)).add(wait));
  }

  /** Whether a request that has waited longer than this one waits for a key. */
  boolean isClaimedBefore(LockWait wait, Key stored) {
    TreeSet<LockWait> claimants = byClaim.get(stored);
    return claimants != null && LockWait.OLDEST_FIRST.compare(claimants.first(), wait) < 0;
  }

  /** Whether a request that came before this one waits for a key that no large request holds. */
  boolean hasClaimBefore(LockWait wait) {
    return byClaim.entrySet().stream()
        .filter(claim -> !locks.isLockedByLarge(claim.getKey()))
        .anyMatch(claim -> claim.getValue().stream().anyMatch(it -> it.ticket() < wait.ticket()));
  }

  /** Counts the evaluation of a resubmitted request, stopped or not. */
  public void worked(long units) {
    tickWorkUnits += units;
  }

  /** Renews the budget of {@link #resume}. */
  public void beginTick() {
    tickWorkUnits = 0;
  }

  /** Evaluates the requests that may get through now. */
  public void resume() {
    int evaluated = 0;
    for (LockWait wait : List.copyOf(waiting)) {
      if (tickWorkUnits >= TICK_WORK_UNITS) {
        return;
      }
      if (!isReady(wait)) {
        continue;
      }
      if (evaluated == EVALUATIONS_PER_TURN) {
        server.resumeSoon();
        return;
      }
      if (!resubmit(wait)) {
        wait.notServed();
        handBack();
        return;
      }
      evaluated += wait.isStopped() ? 0 : 1;
    }
  }

  private boolean isReady(LockWait wait) {
    Deque<LockWait> line = byConnection.get(wait.request().connection());
    return waiting.contains(wait)
        && (line == null || line.getFirst().equals(wait))
        && !wait.isStillLockedOut()
        && !server.isBacklogged(wait.request());
  }

  /** A request that throws must not be evaluated again. */
  private boolean resubmit(LockWait wait) {
    wait.restart();
    running = wait;
    try {
      return server.resubmit(wait);
    } finally {
      running = null;
      if (!wait.isStopped()) {
        remove(wait);
      }
    }
  }

  /**
   * Hands back the requests that wait for a large one, and fails others that have waited too long.
   * A transaction whose queue advances is told to ask again.
   */
  public void expire(long nowNanos) {
    List<LockWait> old =
        waiting.stream()
            .takeWhile(wait -> nowNanos - wait.arrivedNanos() > LARGE_WAIT.toNanos())
            .toList();
    for (LockWait late : old) {
      if (!waiting.contains(late)) {
        continue;
      }
      if (late.waitsForLarge()) {
        List<LockWait> line = lineFrom(late);
        line.forEach(this::remove);
        line.forEach(wait -> wait.receive(LargeLock.REPLY));
      } else if (nowNanos - late.arrivedNanos() > WAIT_MAX.toNanos()) {
        // The writes behind a lost one are for their dispatcher to refuse.
        List<LockWait> line = late.request().mayWrite() ? lineFrom(late) : List.of(late);
        line.forEach(this::remove);
        late.receive(
            late.hasAdvanced()
                ? StepStatus.CONFLICT.reply()
                : Reply.failure(
                    ErrorCode.TRYAGAIN,
                    "timed out waiting for a key that a transaction has locked"));
        line.stream().filter(wait -> !wait.equals(late)).forEach(LockWait::notServed);
      }
    }
  }

  /** Only the first of a connection's requests is ever stopped at a lock. */
  private List<LockWait> lineFrom(LockWait first) {
    Deque<LockWait> line = byConnection.get(first.request().connection());
    return line == null ? List.of(first) : List.copyOf(line);
  }

  /**
   * The running request is outgrown: the later ones of its connection return to their dispatcher.
   */
  public void handBackFollowers() {
    if (running != null) {
      List<LockWait> line = lineFrom(running);
      List<LockWait> followers = line.subList(1, line.size());
      followers.forEach(this::remove);
      followers.forEach(LockWait::notServed);
    }
  }

  /** The primary does not serve: the requests return to their dispatchers, unevaluated. */
  public void handBack() {
    if (waiting.isEmpty()) {
      return;
    }
    List<LockWait> returned = waiting.stream().filter(wait -> !wait.equals(running)).toList();
    returned.forEach(this::remove);
    returned.forEach(LockWait::notServed);
  }

  private void remove(LockWait wait) {
    waiting.remove(wait);
    removeFrom(byConnection, wait.request().connection(), wait);
    wait.claims().forEach(key -> removeFrom(byClaim, key, wait));
  }

  private static <K, V> void removeFrom(Map<K, ? extends Collection<V>> map, K key, V value) {
    Collection<V> values = map.get(key);
    if (values != null && values.remove(value) && values.isEmpty()) {
      map.remove(key);
    }
  }
}
