/** Commands on lists. All runs in the segment's event loop. */
@NullMarked
package io.starling.node.command.list;

import org.jspecify.annotations.NullMarked;
