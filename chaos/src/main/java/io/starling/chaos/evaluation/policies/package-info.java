/**
 * What foresight is worth: {@code starling simulate-policy} plays a recorded or generated load to a
 * simulated cluster, once for each way to decide what moves.
 *
 * <p>The cluster, the rule and the age of what nodes know of each other are those of {@link
 * io.starling.chaos.evaluation.balance}; forecasts are made as a node makes them. Ways to decide
 * differ in nothing but the demand that the rule is shown.
 *
 * <p>Thread rule: one owner.
 */
@NullMarked
package io.starling.chaos.evaluation.policies;

import org.jspecify.annotations.NullMarked;
