package io.starling.node.loop;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A bug in one part of what a loop does must not keep the others from theirs, nor fill the disk
 * with its traces. Belongs to that loop.
 */
final class BugGuard {
  private static final Logger LOG = LoggerFactory.getLogger(BugGuard.class);
  private static final long BUGS_PER_LINE = 100;

  private final int loop;
  private long bugs;

  BugGuard(int loop) {
    this.loop = loop;
  }

  /** Runs a part to its end, or to a bug. */
  void run(Runnable part) {
    try {
      part.run();
    } catch (RuntimeException bug) {
      met(bug);
    }
  }

  /** A part has ended early. */
  void met(RuntimeException bug) {
    if (bugs++ % BUGS_PER_LINE == 0) {
      LOG.error("Unexpected exception in event loop {} (occurrence {})", loop, bugs, bug);
    }
  }
}
