/**
 * The numbers that a controller keeps across restarts.
 *
 * <p>Thread rule: cores without a clock, owned by the control thread.
 */
@NullMarked
package io.starling.node.control.learned;

import org.jspecify.annotations.NullMarked;
