package io.starling.node.control.migration;

import io.starling.forecast.shed.Placement;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.control.migration.MigrationMessage.Ended;
import io.starling.node.control.migration.MigrationMessage.Offer;
import io.starling.node.control.migration.Move.Tries;
import io.starling.node.replication.protocol.MoveProgress;
import io.starling.node.replication.protocol.ReplicaEvent.RampFailed;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Tracks the migrations for which this node is the source.
 *
 * <pre>
 * requested -> OFFERED: the {@link MoveWindow} admits it, and it is not backing off after a failure
 * OFFERED   -> MOVING:  every target has reserved capacity; the replica starts the transfer
 * OFFERED   -> ended:   a target declined or did not respond
 * any       -> ended:   a new epoch was decided, the request was withdrawn, a target is down
 *                       or failed the read ramp, or the transfer stalled
 * </pre>
 *
 * Targets are notified whenever a migration ends. If that message is lost, the reservation expires.
 */
final class OutboundMigrations {
  /** So often a node is asked before it counts as a refusal that it does not take a copy. */
  private static final int OFFERS = 5;

  /** A move that has come no further for this long no longer keeps the next from starting. */
  private static final Duration STUCK = Duration.ofSeconds(10);

  /** The starts that a required rate allows go to the kinds that can have a deadline. */
  private static final List<MoveKind> DEADLINES_FIRST =
      List.of(
          MoveKind.FILL,
          MoveKind.DRAIN,
          MoveKind.BALANCE,
          MoveKind.UNDO,
          MoveKind.MANUAL,
          MoveKind.SPREAD);

  private final MigrationSettings settings;
  private final BiConsumer<NodeId, MigrationMessage> output;
  private final Consumer<MoveEvent> events;
  private final TreeMap<Integer, Move> moves = new TreeMap<>();
  private final TreeMap<Integer, Long> pausedUntilNanos = new TreeMap<>();

  /** What came of the attempts to move a segment to other members than those of its epoch. */
  private final TreeMap<Integer, Tries> tries = new TreeMap<>();

  /** When something of a copy last arrived at a node. */
  private final TreeMap<NodeId, Long> arrivals = new TreeMap<>();

  /** Segments whose last failed attempt met a target that was busy with other copies. */
  private final TreeSet<Integer> queuedAtTarget = new TreeSet<>();

  private boolean backupsFirst;
  private long nextNumber;

  private final MoveQueue queue = new MoveQueue();
  private final MoveWindow window;
  private final Clients clients;

  /**
   * @param firstNumber grows from one process of this node to the next
   */
  OutboundMigrations(
      MigrationSettings settings,
      long firstNumber,
      Clients clients,
      MoveWindow window,
      BiConsumer<NodeId, MigrationMessage> output,
      Consumer<MoveEvent> events) {
    this.settings = settings;
    this.nextNumber = firstNumber;
    this.clients = clients;
    this.window = window;
    this.output = output;
    this.events = events;
  }

  /**
   * Where the replica should go now: where it is wanted once all newcomers have room, and until
   * then where it is.
   */
  Placement<NodeId> towards(Configuration known, MigrationRequest request, long nowNanos) {
    Move move = moves.get(known.segment());
    if (move != null && !move.leads(known, request)) {
      undo(move, "the requested placement changed");
      move = null;
    }
    Placement<NodeId> present = new Placement<>(known.primary(), known.members());
    if (move != null) {
      return move.isGranted() ? move.placement() : present;
    }
    // A role that fills a node can wait. Any other is passed at once.
    boolean waits = request.kind() == MoveKind.SPREAD && !request.placement().equals(present);
    if (!waits && known.members().containsAll(request.placement().members())) {
      tries.remove(known.segment());
      return request.placement();
    }
    Long paused = pausedUntilNanos.get(known.segment());
    if (paused == null || nowNanos - paused >= 0) {
      int segment = known.segment();
      queue.put(
          new QueuedMove(
              known,
              request,
              clients.workOf(segment),
              isUrgent(segment, request),
              backupsFirst && request.kind() == MoveKind.DRAIN,
              tried(segment).count()));
    }
    return present;
  }

  /**
   * All segments are about to be asked for, with {@link #towards}.
   *
   * @param leavesAsBackup whether other primaries still have to move many copies of this node
   */
  void beginRound(boolean leavesAsBackup) {
    backupsFirst = leavesAsBackup;
    queue.clear();
  }

  /** Starts the queued moves that may start now, and returns the segments that need no grant. */
  List<Integer> startQueued(long nowNanos) {
    List<NodeId> involved =
        Stream.concat(
                moves.values().stream().flatMap(Move::involved),
                queue.next(kind -> 1).stream().flatMap(next -> next.involved().stream()))
            .distinct()
            .toList();
    window.observe(involved, !moves.isEmpty(), nowNanos);
    List<Integer> granted = new ArrayList<>();
    for (MoveKind kind : DEADLINES_FIRST) {
      startQueued(kind, granted::add, nowNanos);
    }
    return granted;
  }

  private void startQueued(MoveKind kind, IntConsumer granted, long nowNanos) {
    int running = 0;
    int moving = 0;
    int urgent = 0;
    for (Move move : ofKind(kind)) {
      running++;
      if (!isStuck(move, nowNanos)) {
        moving++;
        urgent += isUrgent(move.from().segment(), move.wanted()) ? 1 : 0;
      }
    }
    for (; running < settings.outMax(kind); running++, moving++, urgent++) {
      QueuedMove next = queue.first(kind);
      if (next == null || !window.admits(next, next.urgent() ? urgent : moving, nowNanos)) {
        return;
      }
      if (begin(next, nowNanos).isGranted()) {
        granted.accept(next.segment());
      }
    }
  }

  private boolean isUrgent(int segment, MigrationRequest request) {
    return request.kind() == MoveKind.UNDO || clients.waitFor(segment);
  }

  boolean isQueued(int segment) {
    return queue.contains(segment);
  }

  private List<Move> ofKind(MoveKind kind) {
    return moves.values().stream().filter(move -> move.wanted().kind() == kind).toList();
  }

  private static boolean isStuck(Move move, long nowNanos) {
    return nowNanos - move.advancedAtNanos() > STUCK.toNanos();
  }

  /** A segment is wanted nowhere else any more. */
  void abandon(int segment) {
    Move move = moves.get(segment);
    if (move != null) {
      undo(move, "the move is no longer requested");
    }
    tries.remove(segment);
  }

  private Move begin(QueuedMove next, long nowNanos) {
    int segment = next.segment();
    queue.remove(segment);
    window.started(next, nowNanos);
    pausedUntilNanos.remove(segment);
    Move begun = new Move(next.from(), next.request(), nextNumber, tried(segment), nowNanos);
    nextNumber += begun.offers().size();
    moves.put(segment, begun);
    offerIfDue(begun, nowNanos);
    return begun;
  }

  /** Whether a segment's last attempt failed, unless it only has to queue or is moving again. */
  boolean isRefused(int segment) {
    Move move = moves.get(segment);
    return tries.containsKey(segment)
        && !queuedAtTarget.contains(segment)
        && (move == null || !move.isGranted());
  }

  private Tries tried(int segment) {
    return tries.getOrDefault(segment, Tries.NONE);
  }

  private void offerIfDue(Move move, long nowNanos) {
    if (move.isOfferDue(nowNanos, settings.grantLife().toNanos() / 4)) {
      Configuration from = move.from();
      MigrationRequest request = move.wanted();
      move.offers()
          .forEach((node, number) ->
              output.accept(
                  node,
                  new Offer(
                      number, from.segment(), from.epoch(), request.kind(), request.bytes())));
    }
  }

  /** Takes note of how far the segments are that are on their way. */
  void observe(SortedMap<Integer, MoveProgress> progress, long nowNanos) {
    arrivals.values().removeIf(at -> nowNanos - at > settings.standstillMax().toNanos());
    for (Move move : moves.values()) {
      MoveProgress now = progress.get(move.from().segment());
      if (now != null && move.advances(now, nowNanos)) {
        move.offers().keySet().forEach(node -> arrivals.put(node, nowNanos));
      }
    }
  }

  /** The nodes at which something of a copy has arrived not too long ago. */
  SortedSet<NodeId> arriving() {
    return new TreeSet<>(arrivals.keySet());
  }

  /**
   * Many moves are granted at a time and few stream: a copy that has not begun waits for others on
   * their way to the same node, for as long as they come further.
   */
  private boolean isStalled(Move move, long nowNanos) {
    boolean waits =
        move.offers().keySet().stream()
            .anyMatch(node -> !move.hasBegunAt(node) && arrivals.containsKey(node));
    return !waits && nowNanos - move.advancedAtNanos() > settings.standstillMax().toNanos();
  }

  /** Says offers again, and gives up what cannot come to anything. */
  void tick(Predicate<NodeId> stays, Predicate<NodeId> takesCopies, long nowNanos) {
    for (Move move : List.copyOf(moves.values())) {
      List<NodeId> gone =
          move.offers().keySet().stream()
              .filter(node ->
                  !(node.equals(move.placement().primary()) ? stays : takesCopies).test(node))
              .toList();
      if (!gone.isEmpty()) {
        String why = "target is down or leaving";
        giveUp(move, why, nowNanos);
        gone.forEach(node -> events.accept(new MoveEvent.Refused(move.view(), node, why)));
      } else if (!move.isGranted()
          && nowNanos - move.begunAtNanos() > settings.grantLife().toNanos()) {
        List<NodeId> silent = move.silent();
        String why = "target did not respond";
        giveUp(move, why, nowNanos);
        silent.forEach(node -> refusedAgain(move, node, why));
      } else if (isStalled(move, nowNanos)) {
        String why = "the transfer stalled";
        giveUp(move, why, nowNanos);
        move.offers()
            .keySet()
            .forEach(node -> events.accept(new MoveEvent.Refused(move.view(), node, why)));
      } else {
        offerIfDue(move, nowNanos);
      }
    }
  }

  /** A segment does not get to a node; no matter if that is not where it is on its way to. */
  void lost(int segment, NodeId target, long nowNanos) {
    Move move = moves.get(segment);
    if (move != null && move.offers().containsKey(target)) {
      String why = "target is full or cannot keep up with writes";
      giveUp(move, why, nowNanos);
      events.accept(new MoveEvent.Refused(move.view(), target, why));
    }
  }

  private void giveUp(Move move, String why, long nowNanos) {
    undo(move, why);
    queuedAtTarget.remove(move.from().segment());
    tries.put(move.from().segment(), new Tries(move.attempt(), why));
    pausedUntilNanos.put(move.from().segment(), nowNanos + settings.declinedPause().toNanos());
  }

  private void undo(Move move, String why) {
    end(move);
    if (move.copies()) {
      events.accept(
          move.isGranted()
              ? new MoveEvent.Undone(move.view(), why)
              : new MoveEvent.TurnedAway(move.view(), why));
    }
  }

  private void end(Move move) {
    moves.remove(move.from().segment());
    move.offers().forEach((node, number) -> output.accept(node, new Ended(number)));
  }

  /** This node is not the primary of a segment any more, or the segment is in another epoch. */
  void adopted(Configuration now, long nowNanos) {
    Move move = moves.get(now.segment());
    queue.remove(now.segment());
    tries.remove(now.segment());
    if (move == null || move.from().equals(now)) {
      return;
    }
    if (now.members().containsAll(move.offers().keySet())) {
      end(move);
      if (move.copies()) {
        move.offers().keySet().forEach(node -> arrivals.put(node, nowNanos));
        events.accept(new MoveEvent.Arrived(move.view(), nowNanos - move.begunAtNanos()));
      } else if (now.primary().equals(move.placement().primary())) {
        arrivals.put(now.primary(), nowNanos);
      }
    } else {
      undo(move, "the segment's configuration changed");
    }
  }

  /**
   * A newcomer has room.
   *
   * @return the segment, if that was the last that it waited for
   */
  OptionalInt granted(NodeId by, long number) {
    for (Move move : moves.values()) {
      if (move.isOffer(by, number)) {
        boolean before = move.isGranted();
        move.granted(by);
        if (!before && move.isGranted()) {
          events.accept(new MoveEvent.Begun(move.view()));
          return OptionalInt.of(move.from().segment());
        }
      }
    }
    return OptionalInt.empty();
  }

  /** A newcomer has no room: the move is over, and not tried again for a while. */
  void declined(NodeId by, long number, DeclineReason reason, long nowNanos) {
    for (Move move : List.copyOf(moves.values())) {
      if (move.isOffer(by, number)) {
        String why = by + " declined: " + reason.text();
        giveUp(move, why, nowNanos);
        if (reason == DeclineReason.TOO_MANY) {
          queuedAtTarget.add(move.from().segment());
        }
        // A slow node of release 0.4.0 declines as if it were leaving.
        if (move.wanted().kind() == MoveKind.BALANCE
            || reason == DeclineReason.NO_ROOM
            || reason == DeclineReason.LEAVING) {
          refusedAgain(move, by, why);
        }
      }
    }
  }

  private void refusedAgain(Move move, NodeId by, String why) {
    if (move.attempt() % OFFERS == 0) {
      events.accept(new MoveEvent.Refused(move.view(), by, why));
    }
  }

  /**
   * A newcomer answers reads badly: the move is over, and not tried again for a while.
   *
   * @return whether there was such a move
   */
  boolean rampFailed(RampFailed failed, long nowNanos) {
    Move move = moves.get(failed.segment());
    if (move == null || move.from().epoch() != failed.epoch()) {
      return false;
    }
    giveUp(move, failed.why(), nowNanos);
    events.accept(new MoveEvent.Refused(move.view(), failed.newcomer(), failed.why()));
    return true;
  }

  boolean isYielding() {
    return !queue.isEmpty() && window.isNarrowed();
  }

  boolean hasMoves() {
    return !moves.isEmpty() || !queue.isEmpty();
  }

  /** The copies that have started, and those that are next, up to the limit of their kind. */
  List<MoveView> views() {
    Stream<MoveView> next =
        queue.next(kind -> Math.max(0, settings.outMax(kind) - ofKind(kind).size())).stream()
            .map(this::view);
    return Stream.concat(moves.values().stream().map(Move::view), next)
        .filter(view -> !view.newcomers().isEmpty())
        .toList();
  }

  private MoveView view(QueuedMove move) {
    Tries before = tried(move.segment());
    return new MoveView(
        move.from(),
        move.request(),
        move.newcomers(),
        /* granted= */ false,
        before.count() + 1,
        before.lastError());
  }

  /** How many copies have started. */
  int copying() {
    return (int) moves.values().stream().filter(Move::copies).count();
  }
}
