package io.starling.chaos.simulation.cluster;

import io.starling.forecast.shed.Placement;
import io.starling.node.control.migration.MigrationRequest;
import io.starling.node.control.migration.MoveKind;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Where somebody wants segments to be, whatever the placement rule says. All nodes know at once,
 * and only a primary acts on it, so that a wish that comes true, or another one, changes nothing in
 * what is safe.
 */
public final class ScriptedMoves {
  /** What a copy is said to take. */
  static final long COPY_BYTES = 1000;

  private final TreeMap<Integer, MigrationRequest> wishes = new TreeMap<>();

  /** From now on a segment is wanted there. */
  public void want(int segment, Placement<NodeId> placement, MoveKind kind) {
    wishes.put(segment, new MigrationRequest(placement, kind, COPY_BYTES));
  }

  /** Nothing is wanted any more. */
  public void forget() {
    wishes.clear();
  }

  /** What is wanted, where all are there and stay; what the nodes decide for the rest. */
  SortedMap<Integer, MigrationRequest> over(
      SortedMap<Integer, MigrationRequest> decided, List<NodeId> stayers) {
    TreeMap<Integer, MigrationRequest> wanted = new TreeMap<>(decided);
    wishes.forEach(
        (segment, wish) -> {
          if (wanted.containsKey(segment) && stayers.containsAll(wish.placement().members())) {
            wanted.put(segment, wish);
          }
        });
    return wanted;
  }
}
