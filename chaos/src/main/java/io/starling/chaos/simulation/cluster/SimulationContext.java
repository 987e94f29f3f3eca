package io.starling.chaos.simulation.cluster;

import io.starling.chaos.simulation.world.EventQueue;

/**
 * What all machines of a cluster share.
 *
 * @param wishes what somebody wants moved
 * @param post takes messages from machine to machine
 * @param sabotage how it is broken on purpose
 * @param gossips whether ScaleCube's own code tells nodes who is there, and not a model of it
 */
record SimulationContext(
    EventQueue queue,
    RunCharacter character,
    Post post,
    Witness witness,
    ScriptedMoves wishes,
    Sabotage sabotage,
    boolean gossips) {}
