/** Detects data directories that were rolled back or copied (docs/design/rollbacks.md). */
@NullMarked
package io.starling.gossip.lineage;

import org.jspecify.annotations.NullMarked;
