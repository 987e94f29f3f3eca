/**
 * The {@code detect} and {@code backtest-failures} commands, which run the anomaly detector and the
 * failure model on recorded data. Single-threaded.
 */
@NullMarked
package io.starling.node.cli.anomalies;

import org.jspecify.annotations.NullMarked;
