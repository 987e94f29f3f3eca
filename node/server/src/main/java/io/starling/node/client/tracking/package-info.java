/**
 * CLIENT TRACKING: drives {@code node.tracking} for the connections of a node. Only {@link
 * io.starling.node.client.tracking.Tracker} is shared by threads.
 */
@NullMarked
package io.starling.node.client.tracking;

import org.jspecify.annotations.NullMarked;
