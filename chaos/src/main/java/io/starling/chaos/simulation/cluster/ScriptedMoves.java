package io.starling.chaos.simulation.cluster;

import io.starling.forecast.shed.Placement;
import io.starling.node.control.migration.MigrationRequest;
import io.starling.node.control.migration.MoveKind;
import io.starling.storage.id.NodeId;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/** Moves that a scenario forces. All nodes see them at once, but only the primary acts on one. */
public final class ScriptedMoves {
  /** What a copy is said to take. */
  private static final long COPY_BYTES = 1000;

  private final TreeMap<Integer, MigrationRequest> requests = new TreeMap<>();

  /** From now on a segment is wanted there. */
  public void want(int segment, Placement<NodeId> placement, MoveKind kind) {
    requests.put(segment, new MigrationRequest(placement, kind, COPY_BYTES));
  }

  /** Nothing is wanted any more. */
  public void forget() {
    requests.clear();
  }

  SortedMap<Integer, MigrationRequest> requests() {
    return Collections.unmodifiableSortedMap(requests);
  }
}
