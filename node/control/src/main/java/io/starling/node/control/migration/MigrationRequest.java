package io.starling.node.control.migration;

import io.starling.forecast.shed.Placement;
import io.starling.storage.id.NodeId;

/**
 * The requested placement of a segment and the reason for it.
 *
 * @param bytes estimated size of one replica
 */
public record MigrationRequest(Placement<NodeId> placement, MoveKind kind, long bytes) {

  /** The files, trees and agreement of a move take about as long as copying this much. */
  public static final int FIXED_BYTES = 250_000;
}
