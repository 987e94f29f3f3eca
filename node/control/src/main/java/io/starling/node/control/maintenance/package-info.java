/**
 * Takes a node out of service for an announced window, and reports when it is safe to stop.
 *
 * <p>Thread rule: cores without a clock, owned by the control thread.
 */
@NullMarked
package io.starling.node.control.maintenance;

import org.jspecify.annotations.NullMarked;
