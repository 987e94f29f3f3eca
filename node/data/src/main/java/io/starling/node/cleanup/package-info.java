/**
 * Removes what a segment no longer needs: expired keys, the pages of removed values, old receipts
 * and tombstones (docs/use/cache.md). Start at {@link io.starling.node.cleanup.SegmentCleanup}.
 *
 * <p>The primary decides, and its removals are replicated like any write. This package reaches
 * replication only through {@link io.starling.node.cleanup.RemovalWriter} and {@link
 * io.starling.node.cleanup.PurgeProtocol}.
 *
 * <p>Thread rule: everything belongs to the event loop of its segment, and gets the time from its
 * caller.
 */
@NullMarked
package io.starling.node.cleanup;

import org.jspecify.annotations.NullMarked;
