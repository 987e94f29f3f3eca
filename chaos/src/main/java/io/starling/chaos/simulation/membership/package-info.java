/**
 * ScaleCube's own code in virtual time: its timers are events of the run, its network that of the
 * run, and the global sources of chance that it draws from are in the hand of the seed.
 *
 * <p>A run belongs to one thread.
 */
@NullMarked
package io.starling.chaos.simulation.membership;

import org.jspecify.annotations.NullMarked;
