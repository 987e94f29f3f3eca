/** Commands on keys of any type, and on databases. They run in the segment's event loop. */
@NullMarked
package io.starling.node.command.keyspace;

import org.jspecify.annotations.NullMarked;
