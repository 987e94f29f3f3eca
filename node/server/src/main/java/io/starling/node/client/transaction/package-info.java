/**
 * Transactions at the client's node (docs/use/transactions.md): queueing, watching, and sending
 * EXEC to one segment.
 *
 * <p>Thread rule: all state belongs to a connection and its event loop.
 */
@NullMarked
package io.starling.node.client.transaction;

import org.jspecify.annotations.NullMarked;
