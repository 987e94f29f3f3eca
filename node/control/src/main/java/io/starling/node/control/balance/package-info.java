/**
 * Decides which segments this node moves away, from local measurements and gossiped status, and
 * evaluates the results.
 *
 * <p>A <em>structural</em> request comes from the placement rule, for missing or leaving members,
 * and overrides a pending decision.
 *
 * <p>Thread rule: cores without threads or clocks, owned by the control thread; {@code DecisionLog}
 * is thread-safe.
 */
@NullMarked
package io.starling.node.control.balance;

import org.jspecify.annotations.NullMarked;
