/**
 * Admits requests, serves them locally or forwards them to the primary, and retries them in
 * pipeline order. A pure core, owned by one event loop.
 */
@NullMarked
package io.starling.node.forwarding;

import org.jspecify.annotations.NullMarked;
