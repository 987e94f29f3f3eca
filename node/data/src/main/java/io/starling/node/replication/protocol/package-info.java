/** The messages, events, settings and ports of a replica. A pure core. */
@NullMarked
package io.starling.node.replication.protocol;

import org.jspecify.annotations.NullMarked;
