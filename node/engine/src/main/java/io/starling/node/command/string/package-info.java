/** Commands on strings. They run in the segment's event loop. */
@NullMarked
package io.starling.node.command.string;

import org.jspecify.annotations.NullMarked;
