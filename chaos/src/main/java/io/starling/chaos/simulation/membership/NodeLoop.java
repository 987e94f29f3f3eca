package io.starling.chaos.simulation.membership;

/** The one loop of a simulated node. */
public interface NodeLoop {
  /** Virtual time. */
  long nowNanos();

  /** Runs something later, unless the process has ended by then. */
  void after(long delayNanos, Runnable task);
}
