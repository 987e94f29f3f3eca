package io.starling.node.disk;

/**
 * What the changes take that have not reached their maps, in bytes.
 *
 * @param memoryBytes in the write buffers
 * @param journalBytes of the journal that is kept for them, and given up when the disk fills
 * @param owedBytes that the disk will get when they are written, estimated
 */
public record PendingChanges(long memoryBytes, long journalBytes, long owedBytes) {}
