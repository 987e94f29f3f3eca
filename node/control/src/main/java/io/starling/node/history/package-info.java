/**
 * What this node remembers of load: its own, and that of each segment of which it is a member. The
 * primary records a segment; the other members are told, so that whoever leads it next can foresee
 * its load at once.
 *
 * <p>Nothing depends on it being complete: what is lost is missing in forecasts, and no error.
 *
 * <p>Thread rule: the {@link io.starling.node.history.LoadHistoryStore} belongs to the control
 * thread; a {@link io.starling.node.controlloop.HistoryFile} to one that may wait for the disk.
 */
@NullMarked
package io.starling.node.history;

import org.jspecify.annotations.NullMarked;
