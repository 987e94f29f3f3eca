/** HyperLogLogs in Redis' string format. All runs in the segment's event loop. */
@NullMarked
package io.starling.node.command.hyperloglog;

import org.jspecify.annotations.NullMarked;
