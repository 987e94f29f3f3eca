/**
 * How good the detectors of anomalies are, on recorded series that people have labelled: {@code
 * starling detect} and {@code starling backtest-anomalies}.
 *
 * <p>Words. A <i>window</i> is a stretch of a series that people have called anomalous. A
 * <i>contestant</i> is a detector, ours or another, that is shown the samples one by one and never
 * a label. The <i>tuning half</i> of a folder is every other file by name, the first among them:
 * only on these were the constants of our detectors chosen, and the threshold that all are held to.
 * The other files are the <i>held-out half</i>.
 *
 * <p>Thread rule: one thread.
 */
@NullMarked
package io.starling.chaos.evaluation.anomalies;

import org.jspecify.annotations.NullMarked;
