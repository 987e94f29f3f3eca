package io.starling.node.command;

/**
 * What eviction knows of the accesses to a key. Both are estimates that err towards more use.
 *
 * @param frequency 0 to 255, on a logarithmic scale
 */
public record KeyActivity(long idleMillis, int frequency) {}
