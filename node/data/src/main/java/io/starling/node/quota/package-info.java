/**
 * How much of the memory and the disk of a node its entries may take, and how much they take now.
 *
 * <p>Thread rule: {@link io.starling.node.quota.NodeQuota} is safe in any thread; a {@link
 * io.starling.node.quota.LoopQuota} belongs to its loop.
 */
@NullMarked
package io.starling.node.quota;

import org.jspecify.annotations.NullMarked;
