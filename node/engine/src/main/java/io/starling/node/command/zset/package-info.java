/**
 * Sorted sets and their commands (docs/design/sorted-sets-and-streams.md). All runs in the
 * segment's event loop.
 */
@NullMarked
package io.starling.node.command.zset;

import org.jspecify.annotations.NullMarked;
