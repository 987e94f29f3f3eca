/**
 * Event loops that run the shards on real sockets, disks and clocks. Request routing, which the
 * simulator shares, is in {@code forwarding}.
 *
 * <p>Thread rule: a {@link io.starling.node.loop.NodeLoop} belongs to one Netty event loop and
 * touches its shard, its stores and its requests only there. Blocking work is done by threads of
 * its own, such as {@link io.starling.node.loop.DiskThread}.
 */
@NullMarked
package io.starling.node.loop;

import org.jspecify.annotations.NullMarked;
