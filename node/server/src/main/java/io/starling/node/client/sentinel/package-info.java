/**
 * Discovery for clients that are configured for Redis Sentinel (docs/use/sentinel.md). Any thread.
 */
@NullMarked
package io.starling.node.client.sentinel;

import org.jspecify.annotations.NullMarked;
