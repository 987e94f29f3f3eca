/**
 * Runs blocking commands on real connections and timers (docs/use/blocking.md).
 *
 * <p>Thread rule: a wait belongs to its connection's event loop; other threads post to that.
 */
@NullMarked
package io.starling.node.client.blocking;

import org.jspecify.annotations.NullMarked;
