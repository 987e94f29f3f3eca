/** How much heap a node may use. */
@NullMarked
package io.starling.node.heap;

import org.jspecify.annotations.NullMarked;
