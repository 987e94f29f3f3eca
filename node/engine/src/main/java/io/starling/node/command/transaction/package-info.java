/**
 * Transactions as a segment sees them (docs/use/transactions.md): the internal requests behind
 * WATCH and EXEC, and their evaluators.
 *
 * <p>Thread rule: evaluated in the loop that owns the segment.
 */
@NullMarked
package io.starling.node.command.transaction;

import org.jspecify.annotations.NullMarked;
