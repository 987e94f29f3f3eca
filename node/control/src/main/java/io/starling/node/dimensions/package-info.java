/**
 * Load by key dimension. Each node counts the commands that it samples in steps of five seconds.
 * Every node then adds up the counts of all nodes, so its histories and shares describe the cluster
 * and do not depend on where a segment is.
 *
 * <p>A value is <i>tracked</i> if it has a history, and <i>pinned</i> if an event names it. {@link
 * io.starling.node.dimensions.DimensionSampler} and the immutable types are thread-safe; the rest
 * belongs to one thread.
 */
@NullMarked
package io.starling.node.dimensions;

import org.jspecify.annotations.NullMarked;
