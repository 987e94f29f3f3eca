/**
 * What operators announce beforehand: campaigns, maintenance, holidays. Every node knows all of it
 * after a while, whichever node was told.
 *
 * <p>Thread rule: cores without a clock, owned by the control thread.
 */
@NullMarked
package io.starling.node.events;

import org.jspecify.annotations.NullMarked;
