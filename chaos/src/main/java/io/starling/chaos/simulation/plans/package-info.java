/**
 * {@code starling plan --validate}: a plan of moves is tried before anybody carries it out.
 *
 * <p>A {@link io.starling.chaos.simulation.plans.PlanFile} is read, {@link
 * io.starling.chaos.simulation.plans.PlanCheck} follows its moves from where the copies are now,
 * {@link io.starling.chaos.simulation.plans.Excerpt} cuts clusters out of it that are small enough
 * to be simulated, and a {@link io.starling.chaos.simulation.plans.PlanSimulation} makes the moves
 * there while things go wrong.
 *
 * <p>Thread rule: each rehearsal runs in one thread; what they come to is collected by the thread
 * that asked.
 */
@NullMarked
package io.starling.chaos.simulation.plans;

import org.jspecify.annotations.NullMarked;
