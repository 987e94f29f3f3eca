package io.starling.node.server;

import java.util.concurrent.CountDownLatch;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tracks whether a node has stopped, and halts the process on a fatal error. Any thread. */
final class NodeExit {
  private static final Logger LOG = LoggerFactory.getLogger(NodeExit.class);

  private final CountDownLatch stopped = new CountDownLatch(1);
  private final BiConsumer<String, Throwable> fatal;
  private volatile boolean failed;

  /**
   * @param fatal is told the reason and cause of a fatal error
   */
  NodeExit(BiConsumer<String, Throwable> fatal) {
    this.fatal = fatal;
  }

  /** Halts at once. The other nodes go on without this one, which is repaired at its next start. */
  static NodeExit ofProcess() {
    return new NodeExit((reason, failure) -> Runtime.getRuntime().halt(1));
  }

  void halt(String reason, Throwable failure) {
    LOG.error("Stopping this node: {}", reason, failure);
    failed = true;
    stopped.countDown();
    fatal.accept(reason, failure);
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
