/**
 * The protocol of blocking commands (docs/design/blocking.md), without I/O. {@link
 * io.starling.node.command.blocking.BlockedCommand} and {@link
 * io.starling.node.command.blocking.LocalWaits} run at the client's node, and {@link
 * io.starling.node.command.blocking.BlockingAttempts} at the primary.
 *
 * <p>Thread rule: the loop of the connection and of the segment, respectively.
 */
@NullMarked
package io.starling.node.command.blocking;

import org.jspecify.annotations.NullMarked;
