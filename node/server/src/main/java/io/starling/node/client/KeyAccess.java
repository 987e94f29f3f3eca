package io.starling.node.client;

import io.starling.node.client.cluster.ClusterView;
import io.starling.node.client.connection.ConnectionExtension;
import io.starling.node.client.connection.CrossSegment;
import io.starling.node.client.limits.MemoryBudget;
import io.starling.node.routing.SegmentRouter;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * The part of a {@link ServedNode} that {@link CommandDispatch} needs.
 *
 * @param outOfMemory whether this node is over its limit and evicts nothing
 */
public record KeyAccess(
    SegmentRouter router,
    CrossSegment across,
    ClusterView cluster,
    MemoryBudget memory,
    BooleanSupplier outOfMemory,
    List<ConnectionExtension> extensions) {}
