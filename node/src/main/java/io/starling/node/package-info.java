/** A node, in five layers: engine, data, control, server and tools. */
@NullMarked
package io.starling.node;

import org.jspecify.annotations.NullMarked;
