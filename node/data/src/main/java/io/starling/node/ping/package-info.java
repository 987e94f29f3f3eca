/** Pings between all nodes, by which they compare their clocks and their speed. */
@NullMarked
package io.starling.node.ping;

import org.jspecify.annotations.NullMarked;
