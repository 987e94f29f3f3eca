package io.starling.node.control.migration;

import io.starling.forecast.shed.Placement;
import io.starling.storage.id.NodeId;

/**
 * Where a segment should be, and why.
 *
 * @param bytes about what a copy takes
 */
public record MigrationRequest(Placement<NodeId> placement, MoveKind kind, long bytes) {}
