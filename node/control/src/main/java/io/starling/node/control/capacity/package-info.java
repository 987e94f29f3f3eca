/**
 * Tracks and forecasts the memory and disk use of this node. Control thread only, unless a method
 * says otherwise.
 */
@NullMarked
package io.starling.node.control.capacity;

import org.jspecify.annotations.NullMarked;
