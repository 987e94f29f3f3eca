/** SORT and SORT_RO, which read values of several types. They run in the segment's event loop. */
@NullMarked
package io.starling.node.command.sort;

import org.jspecify.annotations.NullMarked;
