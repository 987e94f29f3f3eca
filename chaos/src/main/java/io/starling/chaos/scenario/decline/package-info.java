/**
 * {@code starling survive-decline}: a node gets worse and worse until it dies, and must have left
 * before; and for comparison, load that is noisy and harms nobody, under which no node may leave.
 *
 * <p>{@link io.starling.chaos.scenario.decline.Decline} makes one node worse, {@link
 * io.starling.chaos.scenario.decline.Lookout} sees what the cluster makes of it. One thread runs it
 * all.
 */
@NullMarked
package io.starling.chaos.scenario.decline;

import org.jspecify.annotations.NullMarked;
