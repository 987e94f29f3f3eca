package io.starling.chaos.evaluation.balance;

import io.starling.forecast.shed.Past;
import io.starling.forecast.shed.ResourceVector;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A node: what it can do, what it holds, and what is under way to and from it. */
final class ModelNode {
  final int id;
  final String zone;
  final double reserveBytes;
  final List<ModelSegment> held = new ArrayList<>();
  final ArrayDeque<Shed> window = new ArrayDeque<>();

  /** What it has decided, as long as it must reckon with what others have not heard. */
  final List<Trip> sent = new ArrayList<>();

  /** Copies that come to make loads even. */
  final List<Trip> arriving = new ArrayList<>();

  ResourceVector capacity;
  ResourceVector load = ResourceVector.ZERO;
  double reserveUsed;
  boolean present = true;
  boolean accepts = true;
  @Nullable ModelNode feltFrom;
  int feltUntilSecond;
  double shipsUntilSecond;
  long overSinceMillis = Past.NOT_OVER;

  /** What it shed, and when. */
  record Shed(int second, double bytes) {}

  ModelNode(int id, String zone, ResourceVector capacity, double reserveBytes) {
    this.id = id;
    this.zone = zone;
    this.capacity = capacity;
    this.reserveBytes = reserveBytes;
  }

  /** Moves of its own that are not over. */
  int movesOut() {
    return (int) sent.stream().filter(trip -> !trip.over).count();
  }

  void sumUp() {
    load = ResourceVector.sum(held.stream().map(segment -> segment.demandOn(id)).toList());
  }

  /** What it remembers; forgets what it shed before the window. */
  Past past(int second, long windowSeconds) {
    while (!window.isEmpty() && second - window.getFirst().second() > windowSeconds) {
      window.removeFirst();
    }
    double bytes = window.stream().mapToDouble(Shed::bytes).sum();
    return new Past(overSinceMillis, window.size(), bytes, Past.NONE.latencyRise());
  }

  static double utilisation(ResourceVector load, ResourceVector capacity) {
    double busiest = 0;
    for (var resource : io.starling.forecast.shed.Resource.values()) {
      if (capacity.get(resource) > 0) {
        busiest = Math.max(busiest, load.get(resource) / capacity.get(resource));
      }
    }
    return busiest;
  }

  double utilisation() {
    return utilisation(load, capacity);
  }

  /** What part of its processors clients take. */
  double cpuShare() {
    return load.cpu() / capacity.cpu();
  }
}
