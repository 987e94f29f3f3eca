/**
 * Handlers of the admin API. They run on admin threads and hand their work to the control thread or
 * an event loop.
 */
@NullMarked
package io.starling.node.actions;

import org.jspecify.annotations.NullMarked;
