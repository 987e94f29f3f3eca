/**
 * The control plane of one node. {@link io.starling.node.control.Controller#tick} shows its steps;
 * the subpackages hold their rules.
 *
 * <p>A pure core, driven by one thread: the server's control thread, or the simulator.
 */
@NullMarked
package io.starling.node.control;

import org.jspecify.annotations.NullMarked;
