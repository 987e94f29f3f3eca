/**
 * The {@code backtest-anomalies} command, which scores anomaly detectors on labelled series.
 *
 * <p>A <i>window</i> is a time range labelled as anomalous. A <i>contestant</i> is a detector that
 * sees the samples in order and never a label. The <i>tuning half</i> of a directory is every other
 * file by name, starting with the first; detector constants and thresholds are chosen on it alone.
 * The other files are the <i>held-out half</i>.
 *
 * <p>Single-threaded.
 */
@NullMarked
package io.starling.chaos.evaluation.anomalies;

import org.jspecify.annotations.NullMarked;
