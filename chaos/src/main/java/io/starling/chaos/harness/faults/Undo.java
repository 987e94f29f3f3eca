package io.starling.chaos.harness.faults;

import java.io.IOException;

/** Takes back what was done to a cluster; does not wait until all is well again. */
@FunctionalInterface
interface Undo {
  Undo NOTHING = () -> {};

  void run() throws IOException, InterruptedException;
}
