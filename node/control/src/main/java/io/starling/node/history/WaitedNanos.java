package io.starling.node.history;

/**
 * How long a process has stood still for want of something, since it began.
 *
 * @param processor that others had
 * @param memory that had to be freed first, or read again
 * @param disk in which nothing of it went on
 */
public record WaitedNanos(long processor, long memory, long disk) {
  /** Of a process that never waits, or on a system that does not tell. */
  public static final WaitedNanos NONE = new WaitedNanos(0, 0, 0);
}
