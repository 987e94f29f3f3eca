/**
 * Turns the nodes' gossiped reports into the advice of {@code /api/scale}. Pure, and not
 * thread-safe.
 */
@NullMarked
package io.starling.node.scaling;

import org.jspecify.annotations.NullMarked;
