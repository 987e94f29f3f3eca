/** Many byte strings in few arrays, which cost the garbage collector little. Not thread-safe. */
@NullMarked
package io.starling.node.command.packed;

import org.jspecify.annotations.NullMarked;
