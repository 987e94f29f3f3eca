/** Measures how costs grow with the number of keys and of segments. Used by one thread. */
@NullMarked
package io.starling.chaos.benchmark.scale;

import org.jspecify.annotations.NullMarked;
