/**
 * Sends clients to other nodes, with Redis' maintenance notifications or by closing their
 * connections (docs/design/client-moves.md). Any thread; the work on a connection is done in its
 * loop.
 */
@NullMarked
package io.starling.node.client.moving;

import org.jspecify.annotations.NullMarked;
