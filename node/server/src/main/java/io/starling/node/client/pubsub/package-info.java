/**
 * The pub/sub commands, and the driver of the protocol. A subscriber belongs to its connection's
 * event loop; all loops share the broker.
 */
@NullMarked
package io.starling.node.client.pubsub;

import org.jspecify.annotations.NullMarked;
