package io.starling.chaos.scenario.rebalance;

import io.starling.chaos.harness.arena.EnumNames;
import java.util.List;
import java.util.stream.IntStream;

/** A change of the nodes. Only a fourth node leaves, so that three always carry the load. */
enum Event {
  /** A new node starts. */
  JOIN,
  /** The node that joined last is drained. */
  DRAIN,
  /** The node that joined last is killed, and its copies are replaced. */
  REPAIR;

  /** Whether joins and departures take turns, beginning with a join. */
  static boolean alternate(List<Event> events) {
    return IntStream.range(0, events.size())
        .allMatch(at -> (events.get(at) == JOIN) == (at % 2 == 0));
  }

  @Override
  public String toString() {
    return EnumNames.of(this);
  }
}
