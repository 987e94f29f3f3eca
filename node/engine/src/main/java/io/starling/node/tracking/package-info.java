/**
 * Client-side caching at the node of the client: who has read which keys, and when to invalidate
 * them. Pure, and for one thread at a time. See docs/design/tracking.md.
 */
@NullMarked
package io.starling.node.tracking;

import org.jspecify.annotations.NullMarked;
