/**
 * Runs a cluster at full load for hours, and checks that its use of resources levels off. A run has
 * one thread; its clients have their own.
 */
@NullMarked
package io.starling.chaos.scenario.endurance;

import org.jspecify.annotations.NullMarked;
