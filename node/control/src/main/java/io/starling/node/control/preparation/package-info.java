/**
 * Estimates what an announced event will move, by running the balancing rules on a model of the
 * cluster at the event's start. It starts no move.
 *
 * <p>Thread rule: functions of their arguments, any thread.
 */
@NullMarked
package io.starling.node.control.preparation;

import org.jspecify.annotations.NullMarked;
