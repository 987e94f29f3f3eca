package io.starling.chaos.scenario.decline;

import io.starling.chaos.harness.process.ProcessorLimit;
import io.starling.chaos.harness.process.ServerProcess;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Neighbours on the same host take a part of a node's processors: it has so much less, and its
 * kernel tells it so. Its machine must have been started as one that shares a host.
 */
final class StolenProcessors implements AutoCloseable {
  private static final int PROCESSORS = Runtime.getRuntime().availableProcessors();

  private final ServerProcess node;
  private @Nullable ProcessorLimit limit;
  private double share;
  private double stolenNanos;
  private long toldAtNanos = System.nanoTime();

  StolenProcessors(ServerProcess node) {
    this.node = node;
  }

  /**
   * From now on they take so much.
   *
   * @param part of all processors, from 0 to less than 1
   */
  void take(double part) throws IOException {
    pass();
    lift();
    String name = "starling-steal-" + node.pid();
    limit = ProcessorLimit.of(name, node.pid(), PROCESSORS * (1 - part));
    share = part;
  }

  /** Tells the node what was taken until now; to be called again and again. */
  void pass() throws IOException {
    long now = System.nanoTime();
    stolenNanos += share * PROCESSORS * (now - toldAtNanos);
    toldAtNanos = now;
    if (share > 0) {
      node.machine().stolen((long) stolenNanos);
    }
  }

  private void lift() {
    if (limit != null) {
      limit.close();
      limit = null;
    }
  }

  @Override
  public void close() {
    lift();
    share = 0;
  }
}
