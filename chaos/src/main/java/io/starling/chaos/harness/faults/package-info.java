/**
 * What can go wrong with a cluster of real processes, each of which is done and taken back, and
 * what the cluster can be busy with meanwhile.
 *
 * <p>{@link io.starling.chaos.harness.faults.Fault} and {@link
 * io.starling.chaos.harness.faults.State} are the two lists. Everything here belongs to the thread
 * that runs the scenario, but for what it starts itself.
 */
@NullMarked
package io.starling.chaos.harness.faults;

import org.jspecify.annotations.NullMarked;
