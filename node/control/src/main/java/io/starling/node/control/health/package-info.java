/**
 * Whether this node, or another, is about to fail: the risk models of {@code forecast}, fed with
 * what nodes tell of themselves.
 *
 * <p>Thread rule: cores without a clock, owned by the control thread.
 */
@NullMarked
package io.starling.node.control.health;

import org.jspecify.annotations.NullMarked;
