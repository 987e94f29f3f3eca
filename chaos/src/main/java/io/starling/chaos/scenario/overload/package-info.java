/**
 * {@code starling overload}: bulk loads on real nodes, which must slow down and never fail. Each
 * bulk connection has a writing and a reading thread; each bystander has one thread.
 */
@NullMarked
package io.starling.chaos.scenario.overload;

import org.jspecify.annotations.NullMarked;
