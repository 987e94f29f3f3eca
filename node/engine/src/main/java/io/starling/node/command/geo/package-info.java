/**
 * Geospatial commands, on sorted sets whose scores are geohashes
 * (docs/design/sorted-sets-and-streams.md). All runs in the segment's event loop.
 */
@NullMarked
package io.starling.node.command.geo;

import org.jspecify.annotations.NullMarked;
