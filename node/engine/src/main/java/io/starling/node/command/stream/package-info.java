/**
 * The commands on streams and consumer groups (docs/design/sorted-sets-and-streams.md). All runs in
 * the segment's event loop.
 */
@NullMarked
package io.starling.node.command.stream;

import org.jspecify.annotations.NullMarked;
