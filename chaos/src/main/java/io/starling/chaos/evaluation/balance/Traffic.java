package io.starling.chaos.evaluation.balance;

import io.starling.forecast.shed.Move;
import io.starling.forecast.shed.Policy;
import io.starling.node.control.migration.MigrationSettings;
import java.util.ArrayList;
import java.util.List;

/**
 * Moves, as nodes make them. A primary role is passed without asking. A copy is offered, again and
 * again for a while, until its target has room and has felt what another source has sent.
 */
final class Traffic {
  private static final MigrationSettings SETTINGS = MigrationSettings.DEFAULT;

  /** As many as a node makes before it takes silence, or a no, for an answer. */
  private static final int OFFERS = 5;

  private final Policy policy;
  private final Cluster cluster;
  private final double roomMin;
  private final List<Trip> underWay = new ArrayList<>();
  private final Ledger ledger = new Ledger();

  /**
   * @param roomMin see {@link Conduct}
   */
  Traffic(Policy policy, Cluster cluster, double roomMin) {
    this.policy = policy;
    this.cluster = cluster;
    this.roomMin = roomMin;
  }

  Ledger ledger() {
    return ledger;
  }

  /**
   * A node has decided to be rid of something; nothing comes of it if the segment moves already.
   */
  void begin(ModelNode source, Move<Integer> move, int second) {
    begin(source, move, second, /* balances= */ true);
  }

  /** A copy that is placed, balanced or not. */
  void place(ModelNode source, Move<Integer> move, int second) {
    begin(source, move, second, /* balances= */ false);
  }

  private void begin(ModelNode source, Move<Integer> move, int second, boolean balances) {
    ModelSegment segment = cluster.segments().get(move.segment());
    if (segment.moving) {
      return;
    }
    segment.moving = true;
    Trip trip = new Trip(source, cluster.nodes().get(move.to()), segment, move, balances);
    source.sent.add(trip);
    source.window.add(new ModelNode.Shed(second, trip.bytes()));
    underWay.add(trip);
    offer(trip, second);
  }

  /** Ends what is due, from now on the target has it; and offers again what was declined. */
  void advance(int second) {
    for (Trip trip : List.copyOf(underWay)) {
      if (trip.granted && trip.arrivesAtSecond <= second) {
        arrive(trip, second);
      } else if (!trip.granted && trip.offerAtSecond <= second) {
        offer(trip, second);
      }
    }
  }

  private void offer(Trip trip, int second) {
    if (!trip.target.present || !trip.target.accepts) {
      giveUp(trip, second);
    } else if (trip.role || takes(trip, second)) {
      depart(trip, second);
    } else {
      ledger.declined++;
      trip.offers++;
      trip.offerAtSecond = second + (int) SETTINGS.declinedPause().toSeconds();
      if (trip.offers == OFFERS) {
        trip.segment.refusedUntilSecond.put(
            trip.target.id, second + (int) policy.freeze().toSeconds());
        giveUp(trip, second);
      }
    }
  }

  private boolean takes(Trip trip, int second) {
    ModelNode target = trip.target;
    if (trip.bytes() > target.reserveBytes - target.reserveUsed) {
      return false;
    }
    List<Trip> arriving = target.arriving;
    boolean ofAnother = arriving.stream().anyMatch(each -> each.source != trip.source);
    boolean feelsAnother = target.feltFrom != trip.source && second < target.feltUntilSecond;
    return !trip.balances
        || (target.cpuShare() <= policy.nodeThreshold()
            && !ofAnother
            && !feelsAnother
            && arriving.size() < SETTINGS.batchIn());
  }

  private void depart(Trip trip, int second) {
    ModelNode source = trip.source;
    trip.granted = true;
    if (trip.role) {
      trip.arrivesAtSecond = second + 1;
    } else {
      double room = Math.max(roomMin, 1 - Math.max(source.cpuShare(), trip.target.cpuShare()));
      source.shipsUntilSecond =
          Math.max(second, source.shipsUntilSecond) + policy.transferSeconds(trip.bytes()) / room;
      trip.arrivesAtSecond = 1 + (int) Math.ceil(source.shipsUntilSecond);
      trip.target.reserveUsed += trip.bytes();
      if (trip.balances) {
        trip.target.arriving.add(trip);
      }
    }
    ledger.begun(trip, second, policy.freeze().toSeconds());
  }

  private void arrive(Trip trip, int second) {
    ModelSegment segment = trip.segment;
    segment.pastMoves = segment.pastMoves.moved(second * 1000L, policy.freeze().toMillis());
    if (trip.role) {
      segment.primary = trip.target.id;
    } else {
      segment.replace(trip.source.id, trip.target.id);
      trip.source.held.remove(segment);
      trip.target.held.add(segment);
      trip.target.reserveUsed -= trip.bytes();
    }
    if (trip.target.arriving.remove(trip)) {
      trip.target.feltFrom = trip.source;
      trip.target.feltUntilSecond = second + (int) SETTINGS.settle().toSeconds();
    }
    end(trip);
  }

  /** Nothing has changed: nothing is missing in what anybody says. */
  private void giveUp(Trip trip, int second) {
    trip.arrivesAtSecond = second;
    trip.source.sent.remove(trip);
    end(trip);
  }

  private void end(Trip trip) {
    trip.over = true;
    trip.segment.moving = false;
    underWay.remove(trip);
  }

  /** What was moved so far. */
  static final class Ledger {
    int roles;
    int copies;
    double bytes;
    int declined;
    int movedWithinFreeze;
    int movedAgain;
    int lastSecond = -1;

    private void begun(Trip trip, int second, long freezeSeconds) {
      lastSecond = second;
      bytes += trip.bytes();
      if (trip.role) {
        roles++;
      } else {
        copies++;
      }
      if (trip.segment.isFrozen(second, freezeSeconds)) {
        movedWithinFreeze++;
      }
      if (trip.segment.pastMoves.times() > 0) {
        movedAgain++;
      }
    }
  }
}
