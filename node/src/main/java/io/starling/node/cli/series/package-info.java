/**
 * The {@code forecast} and {@code backtest} commands. A <i>load</i> is one named time series, read
 * from a file or a running cluster; a file may hold many. Single-threaded.
 */
@NullMarked
package io.starling.node.cli.series;

import org.jspecify.annotations.NullMarked;
