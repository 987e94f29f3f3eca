/**
 * How a stream and its consumer groups are stored (docs/design/sorted-sets-and-streams.md). An
 * object serves one command, in the segment's event loop.
 */
@NullMarked
package io.starling.node.command.stream.value;

import org.jspecify.annotations.NullMarked;
