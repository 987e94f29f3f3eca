/** Starts, wires and stops a node. The only package that knows all components. */
@NullMarked
package io.starling.node.server;

import org.jspecify.annotations.NullMarked;
