package io.starling.node.disk;

import java.util.concurrent.atomic.AtomicLong;

/**
 * How often the disk has not taken something, or not given it back as it was. What ends the process
 * (a sync that fails, a mapped page that cannot be read) is counted by the next one.
 */
public final class DiskErrors {
  private final AtomicLong noted = new AtomicLong();
  private long before;

  /**
   * @param failedBefore whether the process before this one ended because of the disk
   */
  DiskErrors(boolean failedBefore) {
    this.before = failedBefore ? 1 : 0;
  }

  /** One more; any thread. */
  public void note() {
    noted.incrementAndGet();
  }

  /**
   * How many there were. What tells is by how much that grows from one reading to the next, so the
   * one that ended the process before comes with the second reading. For one thread.
   */
  public long read() {
    long now = noted.get();
    noted.addAndGet(before);
    before = 0;
    return now;
  }
}
