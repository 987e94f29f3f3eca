package io.starling.chaos.harness.process;

import io.starling.node.loop.NodeClock;
import java.io.IOException;

/** A process that tells its clocks, in a line each time it is asked by a character. */
final class ClockTeller {
  private ClockTeller() {}

  public static void main(String[] arguments) throws IOException {
    NodeClock clock = NodeClock.system();
    while (System.in.read() >= 0) {
      System.out.println(
          clock.monotonicNanos() + " " + System.nanoTime() + " " + System.currentTimeMillis());
    }
  }
}
