/** Commands on hashes. All runs in the segment's event loop. */
@NullMarked
package io.starling.node.command.hash;

import org.jspecify.annotations.NullMarked;
