/** Evaluates commands at the driver, on entries that were read from their segments under locks. */
@NullMarked
package io.starling.node.transaction.evaluation;

import org.jspecify.annotations.NullMarked;
