package io.starling.node.bench;

import java.util.SplittableRandom;

/** A load whose rate and keys change over time. Called from several threads. */
public interface Workload {
  /** The current request rate of all clients together; positive. */
  double ratePerSecond();

  /** Draws the key of the next request. */
  byte[] nextKey(SplittableRandom random);
}
