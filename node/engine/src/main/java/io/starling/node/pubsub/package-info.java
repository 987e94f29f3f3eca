/**
 * Subscriptions of one node, and the protocol that takes publications to every node
 * (docs/design/pubsub.md). A pure core, used by one thread at a time.
 */
@NullMarked
package io.starling.node.pubsub;

import org.jspecify.annotations.NullMarked;
