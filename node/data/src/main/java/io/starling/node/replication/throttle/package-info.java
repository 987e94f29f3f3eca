/**
 * Limits on concurrent syncs, bulk copies and handovers, shared by the replicas of one event loop.
 * Only {@code MoveBucket} is shared between loops. A pure core.
 */
@NullMarked
package io.starling.node.replication.throttle;

import org.jspecify.annotations.NullMarked;
