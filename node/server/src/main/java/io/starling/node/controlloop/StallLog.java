package io.starling.node.controlloop;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns when this node is overloaded and its balancer starts no move. */
final class StallLog {
  private static final Logger LOG = LoggerFactory.getLogger(StallLog.class);

  private String logged = "";

  /**
   * @param reason empty if the node is not stalled
   */
  void observe(String reason) {
    if (reason.equals(logged)) {
      return;
    }
    logged = reason;
    if (reason.isEmpty()) {
      LOG.info("This node is no longer overloaded, or is moving load away");
    } else {
      LOG.warn("This node is overloaded and starts no move: {}", reason);
    }
  }
}
