package io.starling.node.catalog.sync;

/**
 * Identifies one write, and orders it among all others.
 *
 * @param micros a hybrid logical clock: wall time, but later than every write that the writer had
 *     seen
 * @param writer random, one for each catalog file
 */
public record WriteStamp(long micros, long writer) implements Comparable<WriteStamp> {
  @Override
  public int compareTo(WriteStamp other) {
    int byTime = Long.compare(micros, other.micros);
    return byTime != 0 ? byTime : Long.compare(writer, other.writer);
  }
}
