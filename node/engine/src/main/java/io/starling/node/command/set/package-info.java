/** Commands on sets. All runs in the segment's event loop. */
@NullMarked
package io.starling.node.command.set;

import org.jspecify.annotations.NullMarked;
