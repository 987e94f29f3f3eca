/**
 * Keeps a node within its memory limit by evicting keys (docs/use/cache.md). Start at {@link
 * io.starling.node.eviction.Eviction}. This package sees a replica only as an {@link
 * io.starling.node.eviction.EvictableSegment}.
 *
 * <p>Thread rule: each event loop has its own instances, which get time and randomness from their
 * caller.
 */
@NullMarked
package io.starling.node.eviction;

import org.jspecify.annotations.NullMarked;
