/**
 * Tells a primary's watches ({@code WATCH}) and blocked clients which keys its commands change.
 * This package sees the segment only as an {@link io.starling.node.observers.ObservedSegment}.
 *
 * <p>Thread rule: everything belongs to the event loop of its segment.
 */
@NullMarked
package io.starling.node.observers;

import org.jspecify.annotations.NullMarked;
