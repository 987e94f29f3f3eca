/** What this node gossips for the scaling advice. Pure, and not thread-safe. */
@NullMarked
package io.starling.node.control.scaling;

import org.jspecify.annotations.NullMarked;
