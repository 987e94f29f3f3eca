/**
 * Takes real client libraries through the moves of their connections. A run has one thread; the
 * applications report from their own.
 */
@NullMarked
package io.starling.chaos.scenario.clients;

import org.jspecify.annotations.NullMarked;
