/**
 * Decides which clients of an overloaded node should use another one (docs/design/client-moves.md).
 * Pure; used in the control thread.
 */
@NullMarked
package io.starling.node.control.clients;

import org.jspecify.annotations.NullMarked;
