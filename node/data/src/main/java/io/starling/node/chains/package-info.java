/**
 * Query chains and co-access: which commands and segments follow each other on a connection, and
 * how a segment's members learn that from the nodes that the clients are connected to.
 *
 * <p>Thread rule: a sampler belongs to one event loop, and the exchange to the control thread. Both
 * are pure cores.
 */
@NullMarked
package io.starling.node.chains;

import org.jspecify.annotations.NullMarked;
