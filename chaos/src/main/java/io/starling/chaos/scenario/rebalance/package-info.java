/**
 * Changes the nodes of a busy cluster, and measures what the moves that follow cost its clients.
 *
 * <p>An <i>event</i> is a join, a drain or a repair. A run consists of <i>stages</i> without a gap
 * between them: the <i>control</i>, in which the nodes do not change, and then the events. A repair
 * is two stages, since the <i>death</i> before it fails requests whatever moves. All classes belong
 * to the command's thread.
 */
@NullMarked
package io.starling.chaos.scenario.rebalance;

import org.jspecify.annotations.NullMarked;
