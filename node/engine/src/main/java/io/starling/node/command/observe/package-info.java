/**
 * Who observes the keys of a segment: WATCH registrations and blocked clients. A primary keeps both
 * in memory for one epoch, and drops those that are not renewed.
 *
 * <p>Thread rule: the loop that owns the segment.
 */
@NullMarked
package io.starling.node.command.observe;

import org.jspecify.annotations.NullMarked;
