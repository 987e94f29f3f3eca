package io.starling.node.load;

/**
 * What the machine says of this process.
 *
 * @param atNanos monotonic time of the reading
 * @param processorNanos processor time of the process since it began
 * @param memoryBytes that the entries of all copies take
 * @param diskBytes in use on the disk that the data directory is on
 * @param networkBytes received and sent so far, from and to clients and nodes
 * @param pausedNanos for which garbage collection has stopped all threads so far
 * @param spareCores that the process may use but its loops cannot
 */
public record MachineReading(
    long atNanos,
    long processorNanos,
    long memoryBytes,
    long diskBytes,
    long networkBytes,
    DiskTraffic diskTraffic,
    long pausedNanos,
    double spareCores) {
  /** A reading without disk traffic, pauses or spare cores. */
  public MachineReading(
      long atNanos, long processorNanos, long memoryBytes, long diskBytes, long networkBytes) {
    this(atNanos, processorNanos, memoryBytes, diskBytes, networkBytes, DiskTraffic.NONE, 0, 0);
  }
}
