package io.starling.node.client.server;

import java.time.Instant;

/** The calls of SAVE and BGSAVE through this node. Any thread. */
public final class Saves {
  private long lastSeconds = Instant.now().getEpochSecond();
  private int running;
  private boolean failed;

  public synchronized void begin() {
    running++;
  }

  public synchronized void end(boolean succeeded) {
    running--;
    failed = !succeeded;
    lastSeconds = succeeded ? Instant.now().getEpochSecond() : lastSeconds;
  }

  public synchronized boolean isRunning() {
    return running > 0;
  }

  /** The Unix time of the latest success, or else of the node's start. */
  public synchronized long lastSeconds() {
    return lastSeconds;
  }

  synchronized String status() {
    return failed ? "err" : "ok";
  }
}
