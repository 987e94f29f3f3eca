package io.starling.node.server;

import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tracks whether a node has stopped, and halts the process on a fatal error. Any thread. */
final class NodeExit {
  private static final Logger LOG = LoggerFactory.getLogger(NodeExit.class);

  private final CountDownLatch stopped = new CountDownLatch(1);
  private volatile boolean failed;

  /** Halts at once. The other nodes go on without this one, which is repaired at its next start. */
  void halt(String reason, Throwable failure) {
    LOG.error("Stopping this node: {}", reason, failure);
    failed = true;
    stopped.countDown();
    Runtime.getRuntime().halt(1);
  }

  /** Runs an orderly stop that counts as a failure. The node has stopped even if it throws. */
  void stopAsFailed(Runnable stop) {
    failed = true;
    try {
      stop.run();
    } finally {
      stopped.countDown();
    }
  }

  void stopped() {
    stopped.countDown();
  }

  /** Blocks until the node has stopped; false if it failed. */
  boolean await() throws InterruptedException {
    stopped.await();
    return !failed;
  }
}
