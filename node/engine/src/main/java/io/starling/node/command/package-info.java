/**
 * The commands, and what they do to the entries of a segment.
 *
 * <p>This package defines what a command is. Each is declared by one {@link
 * io.starling.node.command.Row}, next to its evaluator in the subpackage of its data type. {@code
 * table.CommandTable} collects the rows.
 *
 * <p>An evaluator sees one segment through a {@link io.starling.node.command.SegmentView} and has
 * no clock, randomness or memory of its own. Its changes are rolled back if it refuses, so that an
 * error means that nothing has happened. Replies and error texts are those of Redis 7; what
 * Starling limits in another way (keys, values, patterns) is refused with an error that names the
 * limit.
 *
 * <p>Thread rule: evaluated by the primary only, in the loop that owns the segment.
 */
@NullMarked
package io.starling.node.command;

import org.jspecify.annotations.NullMarked;
