/**
 * Computes the placement that each segment needs for its replica count and zones, and away from
 * departing nodes. A pure core.
 */
@NullMarked
package io.starling.node.control.placement;

import org.jspecify.annotations.NullMarked;
