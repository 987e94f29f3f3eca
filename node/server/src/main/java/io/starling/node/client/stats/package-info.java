/**
 * What a node records about its clients' commands: counters, the slow log, latency spikes and the
 * MONITOR feed (docs/reference/redis-tools.md). Each class states its thread rule.
 */
@NullMarked
package io.starling.node.client.stats;

import org.jspecify.annotations.NullMarked;
