/**
 * The acceptance runs: a real cluster under real clients while one thing after the other goes wrong
 * and is put right again; then a verdict.
 *
 * <p>{@link io.starling.chaos.scenario.survival.ChaosCommand} is the one that tries everything;
 * {@link io.starling.chaos.scenario.survival.SurviveCommand} and {@link
 * io.starling.chaos.scenario.survival.RollingRestartCommand} are plans for the same {@link
 * io.starling.chaos.scenario.survival.SurvivalRun}; {@link
 * io.starling.chaos.scenario.survival.Soak} makes one after the other on the same cluster. {@link
 * io.starling.chaos.scenario.survival.Matrix} remembers what came of each scenario.
 */
@NullMarked
package io.starling.chaos.scenario.survival;

import org.jspecify.annotations.NullMarked;
