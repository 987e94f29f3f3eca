package io.starling.chaos.evaluation.balance;

import io.starling.forecast.shed.Placement;
import io.starling.forecast.shed.Policy;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.status.MovesReport;
import io.starling.gossip.status.Reserve;
import io.starling.node.control.migration.MigrationRequest;
import io.starling.node.control.migration.MigrationSettings;
import io.starling.node.control.migration.MoveEvent;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Models the migration protocol. A primary role moves in one second. A copy is offered until its
 * target admits it, and is then sent by the primary with the bandwidth that clients leave.
 */
final class Traffic {
  /** The cooldown of a segment on a saturated node. */
  private static final long RELIEF_STAY_SECONDS = 2;

  private static final MigrationSettings SETTINGS = MigrationSettings.DEFAULT;
  private static final long RESERVE_BYTES = 1_000_000_000;

  /** Declined offers after which the balancer is notified. */
  private static final int OFFERS = 5;

  private final Policy policy;
  private final Cluster cluster;
  private final double bandwidthShareMin;
  private final List<Transfers> transfers;
  private final Ledger ledger = new Ledger();

  /** Receives the results of moves. */
  interface Listener {
    void happened(MoveEvent event);

    void adopted(Configuration former, Configuration next);
  }

  /** The moves from and to one node. */
  private static final class Transfers {
    final List<Trip> outbound = new ArrayList<>();
    final List<Trip> inbound = new ArrayList<>();
    long reservedBytes;
    double sendsUntilSecond;
    @Nullable NodeId lastSource;
    int settlesUntilSecond;
  }

  Traffic(Policy policy, Cluster cluster, double bandwidthShareMin) {
    this.policy = policy;
    this.cluster = cluster;
    this.bandwidthShareMin = bandwidthShareMin;
    this.transfers = cluster.nodes().stream().map(node -> new Transfers()).toList();
  }

  Ledger ledger() {
    return ledger;
  }

  private Transfers of(NodeId node) {
    return transfers.get(ModelNode.indexOf(node));
  }

  Reserve reserve(NodeId node) {
    return new Reserve(RESERVE_BYTES, of(node).reservedBytes);
  }

  MovesReport report(NodeId node) {
    List<Trip> outbound = of(node).outbound;
    return outbound.isEmpty()
        ? MovesReport.NONE
        : new MovesReport(
            outbound.stream().limit(MovesReport.FIRST_MAX).map(Trip::status).toList(),
            outbound.size(),
            0,
            0,
            0,
            false);
  }

  /** The cores that a node spends on sending and receiving copies. */
  double copyCores(NodeId node, int second) {
    return MoveCost.cores(
        bytesPerSecond(of(node).outbound, second) + bytesPerSecond(of(node).inbound, second));
  }

  private static double bytesPerSecond(List<Trip> trips, int second) {
    double sum = 0;
    for (Trip trip : trips) {
      sum += trip.bytesSentBy(second + 1) - trip.bytesSentBy(second);
    }
    return sum;
  }

  boolean hasMovesFrom(NodeId primary) {
    return !of(primary).outbound.isEmpty();
  }

  /** The nodes that a primary is sending data to. */
  SortedSet<NodeId> receivers(NodeId primary) {
    TreeSet<NodeId> receivers = new TreeSet<>();
    for (Trip trip : of(primary).outbound) {
      if (trip.granted) {
        receivers.addAll(trip.targets);
      }
    }
    return receivers;
  }

  /** Starts the moves that a primary requests, and cancels those that it no longer does. */
  void request(ModelNode primary, SortedMap<Integer, MigrationRequest> requests) {
    List<Trip> outbound = of(primary.id).outbound;
    for (Trip trip : List.copyOf(outbound)) {
      if (!trip.request.equals(requests.get(trip.from.segment()))) {
        end(trip);
      }
    }
    requests.forEach((segment, request) -> {
      Configuration from = cluster.segments().get(segment).configuration;
      Placement<NodeId> to = request.placement();
      if (from.primary().equals(primary.id)
          && !(to.primary().equals(primary.id) && to.members().equals(from.members()))
          && outbound.stream().noneMatch(trip -> trip.from.segment() == segment)) {
        Trip trip = new Trip(from, request);
        trip.relieves = cluster.node(trip.source()).isSaturated();
        outbound.add(trip);
      }
    });
  }

  /** Completes the moves that are due. */
  void complete(int second, Listener listener) {
    for (Trip trip : due(second)) {
      if (trip.granted) {
        arrive(trip, second, listener);
      }
    }
  }

  /** Offers new moves, and declined ones whose pause has ended. */
  void offer(int second, Listener listener) {
    for (Trip trip : due(second)) {
      trip.offers++;
      Optional<NodeId> decliner =
          trip.targets.stream().filter(target -> !admits(target, trip, second)).findFirst();
      if (decliner.isEmpty()) {
        depart(trip, second);
        continue;
      }
      ledger.declined++;
      trip.dueSecond = second + (int) SETTINGS.declinedPause().toSeconds();
      if (trip.balances() && trip.offers == OFFERS) {
        end(trip);
        listener.happened(new MoveEvent.Refused(trip.view(), decliner.get(), "offer declined"));
      }
    }
  }

  private List<Trip> due(int second) {
    List<Trip> due = new ArrayList<>();
    for (Transfers node : transfers) {
      for (Trip trip : node.outbound) {
        if (trip.dueSecond <= second) {
          due.add(trip);
        }
      }
    }
    return due;
  }

  /**
   * A target takes load from one source at a time, and waits until it shows in its measurements.
   */
  private boolean admits(NodeId node, Trip trip, int second) {
    Transfers target = of(node);
    NodeId source = trip.from.primary();
    boolean fits =
        target.reservedBytes == 0 || target.reservedBytes + trip.request.bytes() <= RESERVE_BYTES;
    if (!cluster.node(node).accepts || !fits) {
      return false;
    }
    List<Trip> balancing = target.inbound.stream().filter(Trip::balances).toList();
    return !trip.balances()
        || (cluster.node(node).cpuShare() <= policy.nodeThreshold()
            && balancing.stream().allMatch(each -> each.from.primary().equals(source))
            && (source.equals(target.lastSource) || second >= target.settlesUntilSecond)
            && balancing.size() < SETTINGS.batchIn());
  }

  private void depart(Trip trip, int second) {
    trip.granted = true;
    trip.offeredAtSecond = second;
    trip.dueSecond = second + 1;
    Transfers source = of(trip.from.primary());
    trip.sendsFromSecond = Math.max(second, source.sendsUntilSecond);
    for (NodeId target : trip.targets) {
      double busy =
          Math.max(cluster.node(trip.from.primary()).cpuShare(), cluster.node(target).cpuShare());
      trip.bytesPerSecond =
          MoveCost.bytesPerSecond(policy.bandwidthBytesPerSecond())
              * Math.max(bandwidthShareMin, 1 - busy);
      source.sendsUntilSecond =
          Math.max(second, source.sendsUntilSecond) + trip.request.bytes() / trip.bytesPerSecond;
      trip.dueSecond = 1 + (int) Math.ceil(source.sendsUntilSecond);
      of(target).reservedBytes += trip.request.bytes();
      of(target).inbound.add(trip);
    }
    boolean relief = trip.relieves || cluster.node(trip.source()).isSaturated();
    ledger.begun(trip, second, relief ? RELIEF_STAY_SECONDS : policy.freeze().toSeconds());
  }

  private void arrive(Trip trip, int second, Listener listener) {
    end(trip);
    ledger.moved.add(trip.from.segment());
    if (trip.balances()) {
      ledger.balancedAtSecond.put(trip.from.segment(), second);
      for (NodeId target : trip.targets) {
        of(target).lastSource = trip.from.primary();
        of(target).settlesUntilSecond = second + (int) SETTINGS.settle().toSeconds();
      }
    }
    if (!trip.targets.isEmpty()) {
      listener.happened(
          new MoveEvent.Arrived(
              trip.view(), TimeUnit.SECONDS.toNanos(second - trip.offeredAtSecond)));
    }
    Placement<NodeId> to = trip.request.placement();
    Configuration next = trip.from.withMembers(to.primary(), to.members());
    cluster.adopt(next);
    listener.adopted(trip.from, next);
  }

  private void end(Trip trip) {
    of(trip.from.primary()).outbound.remove(trip);
    for (NodeId target : trip.targets) {
      if (of(target).inbound.remove(trip)) {
        of(target).reservedBytes -= trip.request.bytes();
      }
    }
  }

  /** Totals of the moves started so far. */
  static final class Ledger {
    int roles;
    int copies;
    double bytes;
    int declined;
    int movedWithinFreeze;
    int movedAgain;
    int lastSecond = -1;
    private final TreeSet<Integer> moved = new TreeSet<>();

    /** When each segment last arrived after a move for load. A fill has no cooldown (I7). */
    private final TreeMap<Integer, Integer> balancedAtSecond = new TreeMap<>();

    private void begun(Trip trip, int second, long freezeSeconds) {
      lastSecond = second;
      bytes += (double) trip.bytes();
      roles += trip.targets.isEmpty() ? 1 : 0;
      copies += trip.targets.size();
      movedAgain += moved.contains(trip.from.segment()) ? 1 : 0;
      Integer previous = balancedAtSecond.get(trip.from.segment());
      if (previous != null && trip.balances()) {
        movedWithinFreeze += second - previous < freezeSeconds ? 1 : 0;
      }
    }
  }
}
