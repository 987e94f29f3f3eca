package io.starling.node.remote;

import java.io.IOException;
import java.time.Duration;

/**
 * Decides whether a read or write goes on after its timeout. Called in any thread, and may block.
 */
@FunctionalInterface
interface Patience {
  Patience NONE = timeouts -> false;

  /** The longest wait for a server that is alive. */
  Duration WAIT_MAX = Duration.ofHours(1);

  /**
   * @param timeouts how many have passed in a row
   */
  boolean waitsOn(int timeouts);

  /** Waits as long as the server answers on another connection, if only with an error. */
  static Patience whileAlive(Endpoint server, Duration timeout) {
    return timeouts -> {
      if (timeout.multipliedBy(timeouts).compareTo(WAIT_MAX) >= 0) {
        return false;
      }
      try (RespClient probe = RespClient.connect(server, timeout.dividedBy(2))) {
        probe.call("PING");
        return true;
      } catch (IOException e) {
        return e instanceof ErrorReplyException;
      }
    };
  }
}
