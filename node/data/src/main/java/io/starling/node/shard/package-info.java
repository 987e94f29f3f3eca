/**
 * The replicas of one loop together, and the work that is done once for many segments, such as the
 * heartbeat that renews all leases of a pair of nodes.
 *
 * <p>Thread rule: a shard belongs to its loop. Like a replica, it gets every input and the time
 * from its caller, and acts only through its output.
 */
@NullMarked
package io.starling.node.shard;

import org.jspecify.annotations.NullMarked;
