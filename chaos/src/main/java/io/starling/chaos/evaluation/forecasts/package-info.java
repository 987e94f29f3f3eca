/**
 * The commands that foresee a recorded load and say how good that is.
 *
 * <p>Words: a <i>load</i> is one series with a name; a file may hold many.
 *
 * <p>One thread.
 */
@NullMarked
package io.starling.chaos.evaluation.forecasts;

import org.jspecify.annotations.NullMarked;
