/**
 * Plays a day to real nodes faster than it was, once for each way of deciding what moves: what
 * acting on forecasts is worth to clients.
 *
 * <p>Words: a <em>played</em> second is one of the recorded load; all others are real ones.
 */
@NullMarked
package io.starling.chaos.evaluation.lapse;

import org.jspecify.annotations.NullMarked;
