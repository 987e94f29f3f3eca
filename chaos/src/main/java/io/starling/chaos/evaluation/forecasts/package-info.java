/** Measures the CPU time and heap that forecasting costs a node. Single-threaded. */
@NullMarked
package io.starling.chaos.evaluation.forecasts;

import org.jspecify.annotations.NullMarked;
