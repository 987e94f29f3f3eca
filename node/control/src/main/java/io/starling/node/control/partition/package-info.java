/**
 * Decides which prefixes to group, and which segments to split or merge
 * (docs/design/transfers.md#rules). Runs on the control thread.
 */
@NullMarked
package io.starling.node.control.partition;

import org.jspecify.annotations.NullMarked;
