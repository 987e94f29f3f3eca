/**
 * Key groups, splits and merges: the changes of the layout, and the transfers that carry them out
 * (docs/design/transfers.md). An agent belongs to one event loop; the rest is immutable.
 */
@NullMarked
package io.starling.node.transfer;

import org.jspecify.annotations.NullMarked;
