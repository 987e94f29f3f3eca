/**
 * Loads, checks and reloads the certificates of the client ports and of the peer port.
 *
 * <p>Thread rule: one thread reloads; any thread may use the contexts.
 */
@NullMarked
package io.starling.node.tls;

import org.jspecify.annotations.NullMarked;
