/**
 * Drives the controller with real clocks, disks and connections. Runs on the control thread unless
 * a class says otherwise.
 */
@NullMarked
package io.starling.node.controlloop;

import org.jspecify.annotations.NullMarked;
