/** Commands for load history, announced events and forecasts. */
@NullMarked
package io.starling.node.cli.forecast;

import org.jspecify.annotations.NullMarked;
