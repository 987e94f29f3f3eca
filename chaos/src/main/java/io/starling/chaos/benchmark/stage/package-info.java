/** Finds and starts the servers of a benchmark. Used by one thread. */
@NullMarked
package io.starling.chaos.benchmark.stage;

import org.jspecify.annotations.NullMarked;
