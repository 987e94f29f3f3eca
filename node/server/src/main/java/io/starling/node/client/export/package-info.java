/**
 * SYNC, which sends a snapshot of the cluster as an RDB file. Commands run in the connection's
 * event loop, and each transfer has a thread.
 */
@NullMarked
package io.starling.node.client.export;

import org.jspecify.annotations.NullMarked;
