/**
 * Queue, lock, transfer and list workloads with their checkers, shared by the simulator and the
 * tests on real processes. They read no clock, and any number of threads may drive them.
 */
@NullMarked
package io.starling.chaos.application;

import org.jspecify.annotations.NullMarked;
