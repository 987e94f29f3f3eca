/**
 * What this node expects to be asked, from what it remembers: {@code forecast} fed with {@code
 * history}, for {@code load} to reckon with.
 *
 * <p>Nothing is kept that the history does not tell, but for whether forecasts were right of late;
 * and that is found out again by whoever gets the history. So a segment is foreseen by its new
 * primary as it was by the one before, but for the network: each node has its own, which learns in
 * a small part of a processor and counts as far as it is right.
 *
 * <p>Thread rule: cores without a clock, owned by the control thread.
 */
@NullMarked
package io.starling.node.control.forecast;

import org.jspecify.annotations.NullMarked;
