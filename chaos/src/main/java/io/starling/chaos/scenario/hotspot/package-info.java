/**
 * Overloads a part of a real cluster that has room, and measures how soon balancing relieves it.
 *
 * <p>A <i>phase</i> is one hot spot, with the <i>lead</i> of base load before it. The
 * <i>controls</i> are two phases with moves paused: the hot spot must be slow, and the same rate
 * spread evenly must not. All classes belong to the command's thread.
 */
@NullMarked
package io.starling.chaos.scenario.hotspot;

import org.jspecify.annotations.NullMarked;
