/** The performance targets, and the table that compares a run with them. Used by one thread. */
@NullMarked
package io.starling.chaos.benchmark.targets;

import org.jspecify.annotations.NullMarked;
