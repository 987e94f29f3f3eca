package io.starling.node.history;

/**
 * What the machine and the parts of a node say of it. What is a number of things or a time is since
 * the node began, what is a size or a delay is of this moment.
 *
 * @param atNanos monotonic time of the reading
 * @param atMillis wall-clock time of the reading
 * @param commands on keys
 * @param processorNanos of the process, on all processors
 * @param stolenNanos in which others on the same host had the machine's processors
 * @param waited in which something of the process had to
 * @param memoryBytes that the process takes
 * @param memoryUsed part of the machine's memory that is not to be had, 0 to 1
 * @param collectingMillis in which the garbage collector ran
 * @param diskSyncs of the journal and the metadata
 * @param diskNanos that they took
 * @param diskErrors times that the disk failed, or gave something back damaged
 * @param networkBytes received and sent, from and to clients and nodes
 * @param waiting requests that have no reply yet
 * @param lagMillis by how much the latest loop came too late
 * @param p99Millis latency that all but a hundredth of the last commands kept
 */
public record NodeReading(
    long atNanos,
    long atMillis,
    long commands,
    long processorNanos,
    long stolenNanos,
    WaitedNanos waited,
    long memoryBytes,
    double memoryUsed,
    long collectingMillis,
    long diskSyncs,
    long diskNanos,
    long diskErrors,
    long networkBytes,
    int waiting,
    double lagMillis,
    double p99Millis) {}
