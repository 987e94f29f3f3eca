package io.starling.chaos.simulation.cluster;

import io.starling.chaos.simulation.world.EventQueue;
import io.starling.node.level.NodeLevel;

/**
 * The state shared by all machines of a simulated cluster.
 *
 * @param scriptedMoves moves forced by the scenario
 * @param post takes messages from machine to machine
 * @param sabotage how it is broken on purpose
 * @param gossips whether ScaleCube's own code tells nodes who is there, and not a model of it
 */
record SimulationContext(
    EventQueue queue,
    RunCharacter character,
    Post post,
    Witness witness,
    ScriptedMoves scriptedMoves,
    StepFaults stepFaults,
    Sabotage sabotage,
    boolean gossips,
    NodeLevel level) {
  LargeCharacter large() {
    return character.large();
  }
}
