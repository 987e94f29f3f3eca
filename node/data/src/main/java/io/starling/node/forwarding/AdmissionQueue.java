package io.starling.node.forwarding;

import io.starling.node.command.argument.Limits;
import io.starling.node.command.reply.Reply;
import io.starling.node.replication.protocol.Now;
import io.starling.node.routing.ForwardMessage.Forward;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.storage.entry.Key;
import io.starling.storage.id.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Delays requests that would overload an event loop, a segment's replicas or a client's output
 * buffer. A delayed request holds up the later ones of its connection and nobody else. The timeout
 * of a local request starts when it is admitted; that of a forwarded one is extended by {@link
 * OverloadTimeouts}.
 *
 * <p>The queue is bounded by the request windows of the client connections, here and on the nodes
 * that forward: while requests wait, their clients are not read.
 *
 * <p>Belongs to its event loop.
 */
public final class AdmissionQueue {
  /** Work for large requests in one turn of the loop: a few milliseconds. */
  static final long TURN_BYTES = 1 << 20;

  /**
   * Work for large requests of local clients that is admitted and unanswered. After a failover or
   * hand-over it is all evaluated at once, which must take far less than a lease.
   */
  static final long IN_FLIGHT_BYTES = 8L << 20;

  /** What admitting a small delayed request takes from the turn. */
  private static final long SMALL_REQUEST_BYTES = 2 << 10;

  /** Measured work after which a turn admits nothing more: about 10 ms. */
  static final long TURN_WORK_UNITS = Limits.WORK_UNITS_MAX / 20;

  /**
   * The same in time: code that is not compiled yet, within a CPU quota, is a hundred times slower.
   */
  static final long TURN_NANOS = 25_000_000;

  private static final int RECENT_EDITS_MAX = 4;
  private static final int HEAVY_MAX = 4_096;

  /** The rest of the event loop. */
  public interface Loop {
    RequestCost costOf(SegmentRequest request);

    /** Whether the request has to wait for work that was admitted earlier. */
    boolean isBacklogged(SegmentRequest request, RequestCost cost);

    /** Whether so many requests of local clients are unanswered that more would be refused. */
    boolean isCrowded();

    /** A large request of a local client has succeeded. */
    void largeRequestAnswered();

    void serve(SegmentRequest request, ReplyReceiver receiver, Now now);

    void serveForwarded(NodeId from, Forward forward, Now now);

    /**
     * Calls {@link #nextTurn} after sockets and timers were served.
     *
     * @param idle nothing could be admitted, so a short pause is due
     */
    void scheduleTurn(boolean idle);
  }

  /** A client connection; {@code node} is null for a local one. */
  private record Source(@Nullable NodeId node, long connection) {}

  /** A request that waits. */
  private record Delayed(long position, Predicate<Now> admission) {}

  private final Loop loop;
  private final ArrayDeque<Key> recentEdits = new ArrayDeque<>();

  /** In the order of their next chance. */
  private final LinkedHashMap<Source, ArrayDeque<Delayed>> delayed = new LinkedHashMap<>();

  /** The connections whose delayed requests have done measured work, since the queue was empty. */
  private final LinkedHashSet<Source> heavy = new LinkedHashSet<>();

  private long turnBytes;

  /** Each turn pays off one turn's worth, so a long request is followed by several idle turns. */
  private long workUnits;

  private boolean charged;
  private long firstChargeNanos;
  private long inFlightBytes;

  private boolean turnScheduled;

  /** Whether a delayed request waits for in-flight work to end: new ones must not pass it. */
  private boolean inFlightContended;

  public AdmissionQueue(Loop loop) {
    this.loop = loop;
  }

  /** Takes a request of a client of this node. */
  public void offer(SegmentRequest request, ReplyReceiver receiver, Now now) {
    long connection =
        request.connection() == SegmentRequest.UNORDERED
            ? receiver.connection()
            : request.connection();
    if (isBehindOthers(null, connection) || !tryServe(request, receiver, now)) {
      delay(
          null,
          connection,
          new Delayed(receiver.position(), later -> tryServe(request, receiver, later)));
    }
  }

  /** Takes a request that another node forwarded. */
  public void offer(NodeId from, Forward forward, Now now) {
    long connection = forward.request().connection();
    if (connection == SegmentRequest.UNORDERED) {
      // Its connection is not known here: if it waited, a later write could pass it.
      loop.serveForwarded(from, forward, now);
    } else if (isBehindOthers(from, connection) || !tryServe(from, forward, now)) {
      delay(from, connection, new Delayed(Long.MAX_VALUE, later -> tryServe(from, forward, later)));
    }
  }

  /**
   * Whether a small request would be admitted now, unless its segment is backlogged.
   *
   * @param from null for a client of this node
   */
  public boolean admitsAtOnce(@Nullable NodeId from, long connection) {
    return workUnits < TURN_WORK_UNITS
        && !isBehindOthers(from, connection)
        && (from != null || !loop.isCrowded());
  }

  /** Counts the work of an evaluated request, which for a script cannot be known beforehand. */
  public void charge(long units, long nowNanos) {
    workUnits += units;
    if (!charged) {
      charged = true;
      firstChargeNanos = nowNanos;
    } else if (nowNanos - firstChargeNanos >= TURN_NANOS) {
      workUnits = Math.max(workUnits, TURN_WORK_UNITS);
    }
    scheduleTurn();
  }

  /**
   * Whether requests that bypassed the queue have held the loop so long that leases are at risk.
   */
  public boolean isOverrun() {
    return workUnits > Limits.WORK_UNITS_MAX / 2;
  }

  /** Whether requests wait for the pause that follows long ones. */
  public boolean isPacing() {
    return workUnits >= TURN_WORK_UNITS && !delayed.isEmpty();
  }

  private boolean isBehindOthers(@Nullable NodeId node, long connection) {
    return !delayed.isEmpty() && delayed.containsKey(new Source(node, connection));
  }

  private boolean tryServe(SegmentRequest request, ReplyReceiver receiver, Now now) {
    RequestCost cost = costOf(request);
    if (!hasRoom(request, cost) || loop.isCrowded()) {
      return false;
    }
    if (!cost.isLarge()) {
      loop.serve(request, receiver, now);
      return true;
    }
    inFlightContended |= inFlightBytes >= IN_FLIGHT_BYTES;
    if (inFlightContended || (cost.replyBytes() > 0 && !receiver.reserve(cost.replyBytes()))) {
      return false;
    }
    spend(request, cost);
    inFlightBytes += cost.workBytes();
    loop.serve(request, new InFlight(receiver, cost.workBytes()), now);
    return true;
  }

  /** Counts a large request as in flight until it is answered or steps aside. */
  private final class InFlight implements ReplyReceiver {
    private final ReplyReceiver receiver;
    private long bytes;

    InFlight(ReplyReceiver receiver, long bytes) {
      this.receiver = receiver;
      this.bytes = bytes;
    }

    @Override
    public void took(long nanos) {
      receiver.took(nanos);
    }

    @Override
    public long position() {
      return receiver.position();
    }

    @Override
    public int lossesKnown() {
      return receiver.lossesKnown();
    }

    @Override
    public void receive(Reply reply) {
      leave();
      if (!(reply instanceof Reply.Failure)) {
        loop.largeRequestAnswered();
      }
      receiver.receive(reply);
    }

    @Override
    public boolean stepAside() {
      leave();
      return receiver.stepAside();
    }

    private void leave() {
      inFlightBytes -= bytes;
      bytes = 0;
    }
  }

  private boolean tryServe(NodeId from, Forward forward, Now now) {
    RequestCost cost = costOf(forward.request());
    if (!hasRoom(forward.request(), cost)) {
      return false;
    }
    spend(forward.request(), cost);
    loop.serveForwarded(from, forward, now);
    return true;
  }

  private boolean hasRoom(SegmentRequest request, RequestCost cost) {
    return workUnits < TURN_WORK_UNITS
        && (!cost.isLarge() || turnBytes < TURN_BYTES)
        && !loop.isBacklogged(request, cost);
  }

  private RequestCost costOf(SegmentRequest request) {
    RequestCost cost = loop.costOf(request);
    return cost.kind() == RequestCost.Kind.EDIT && recentEdits.contains(keyOf(request))
        ? cost.repeated()
        : cost;
  }

  private static Key keyOf(SegmentRequest request) {
    return Key.of(request.arguments().get(1));
  }

  private void spend(SegmentRequest request, RequestCost cost) {
    if (cost.kind() == RequestCost.Kind.EDIT) {
      recentEdits.addLast(keyOf(request));
      if (recentEdits.size() > RECENT_EDITS_MAX) {
        recentEdits.removeFirst();
      }
    }
    if (cost.isLarge()) {
      turnBytes += cost.workBytes();
      scheduleTurn();
    }
  }

  /**
   * A request that its connection has held back goes before the later ones: these may be waiting
   * for room that only its reply can free.
   */
  private void delay(@Nullable NodeId node, long connection, Delayed waiting) {
    ArrayDeque<Delayed> requests =
        delayed.computeIfAbsent(new Source(node, connection), _ -> new ArrayDeque<>());
    ArrayDeque<Delayed> later = new ArrayDeque<>(0);
    while (!requests.isEmpty() && requests.getLast().position() > waiting.position()) {
      later.addFirst(requests.removeLast());
    }
    requests.add(waiting);
    requests.addAll(later);
    scheduleTurn();
  }

  private void scheduleTurn() {
    if (!turnScheduled) {
      turnScheduled = true;
      loop.scheduleTurn(turnBytes == 0);
    }
  }

  /**
   * Renews the budget and admits delayed requests. A connection that was served goes last. After a
   * turn of long requests, those that have sent none go first, so they wait for one turn only.
   */
  public void nextTurn(Now now) {
    List<Source> sources = new ArrayList<>(delayed.keySet());
    if (sources.isEmpty()) {
      heavy.clear();
    } else if (isPacing()) {
      sources.sort(Comparator.comparing(heavy::contains));
    }
    turnScheduled = false;
    charged = false;
    turnBytes = 0;
    workUnits = Math.max(0, workUnits - TURN_WORK_UNITS);
    inFlightContended = false;
    try {
      for (Source source : sources) {
        admitFrom(source, Objects.requireNonNull(delayed.get(source)), now);
      }
    } finally {
      if (!delayed.isEmpty() || turnBytes > 0 || workUnits > 0) {
        scheduleTurn();
      }
    }
  }

  private void admitFrom(Source source, ArrayDeque<Delayed> requests, Now now) {
    int before = requests.size();
    long workBefore = workUnits;
    while (!requests.isEmpty() && turnBytes < TURN_BYTES) {
      // Removed first: a request that throws must not be evaluated again.
      Delayed next = requests.removeFirst();
      if (!next.admission().test(now)) {
        requests.addFirst(next);
        break;
      }
      turnBytes += SMALL_REQUEST_BYTES;
    }
    if (workUnits > workBefore) {
      heavy.addLast(source);
      if (heavy.size() > HEAVY_MAX) {
        heavy.removeFirst();
      }
    }
    if (requests.isEmpty()) {
      delayed.remove(source);
    } else if (requests.size() < before) {
      delayed.putLast(source, requests);
    }
  }
}
