/**
 * The layer between commands and stored entries (docs/design/keyspace.md): databases, pages, expiry
 * on access, savepoints and the limits of a request. Start at {@link
 * io.starling.node.keyspace.CommandView}. Everything belongs to the event loop of its segment.
 */
@NullMarked
package io.starling.node.keyspace;

import org.jspecify.annotations.NullMarked;
