/**
 * Decides how fast a node copies segments: from waiting clients, the delay that copying causes, and
 * the deadlines of the moves. Rates are uncompressed bytes a second, sent and received together.
 *
 * <p>A pure core, owned by the control thread. Start at {@code MovePacer}.
 */
@NullMarked
package io.starling.node.control.pace;

import org.jspecify.annotations.NullMarked;
