/**
 * A cluster client that is cheap enough to overload nodes on its own machine, and that accounts for
 * every request: it is answered and checked, or it fails.
 *
 * <p>{@code PipelinedClient} routes the requests for a set of {@code VersionedKeys}. {@code
 * OpenLoop} drives it at the rate of a {@code Traffic}, and {@code ClosedLoop} as fast as the nodes
 * answer. {@code LoadScore} summarises the seconds of an open loop.
 *
 * <p>Points in time are values of {@link System#nanoTime}. A client and its keys belong to one
 * thread at a time: to that of an open loop while one runs, and otherwise to the caller.
 */
@NullMarked
package io.starling.chaos.harness.traffic;

import org.jspecify.annotations.NullMarked;
