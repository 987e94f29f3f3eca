package io.starling.chaos.harness.faults;

import io.starling.chaos.harness.process.Address;
import io.starling.chaos.harness.process.ClientPort;
import io.starling.chaos.harness.process.RedisProbe;
import io.starling.chaos.harness.process.ServerProcess;
import io.starling.chaos.harness.workload.Incompressible;
import java.io.IOException;
import java.time.Duration;
import java.util.function.IntConsumer;

/**
 * Whether a fault was felt: one that nobody noticed says nothing of who withstood it. A node that
 * has nothing to do feels nothing, so it is given something.
 *
 * @param node by name
 * @param task gives it something to do, for the n-th time
 * @param timeout for which a fault goes on that was not felt yet
 */
record Feeling(String node, IntConsumer task, Duration timeout) {
  /** Nodes may have to start first. */
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private static final long POLL_MILLIS = 100;

  /** Something to sync, and more than a slow line carries at once. */
  private static final String VALUE = Incompressible.text(10_000, 1);

  /** That something happened. */
  @FunctionalInterface
  interface Sign {
    boolean isThere() throws IOException;
  }

  /** That of the node that it happens to. */
  static Feeling of(Scene scene) {
    Address port = scene.node().server().address(ClientPort.ANY_KEY);
    String secret =
        scene.operator().secret().map(word -> "AUTH " + word.strip() + "\r\n").orElse("");
    return new Feeling(
        scene.node().server().name(),
        time -> {
          String write = "%sSET to-be-felt.%d %s PX 60000".formatted(secret, time, VALUE);
          String _ = RedisProbe.ask(port, write);
        },
        TIMEOUT);
  }

  /** Waits for a sign while the fault lasts, and says whether there was one. */
  boolean shows(Sign sign) throws IOException, InterruptedException {
    long until = System.nanoTime() + timeout.toNanos();
    for (int time = 0; !sign.isThere() && System.nanoTime() - until < 0; time++) {
      task.accept(time);
      Thread.sleep(POLL_MILLIS);
    }
    return sign.isThere();
  }

  /**
   * Lets a fault last until there is a sign of it, and fails if there is none.
   *
   * @param healing takes it back
   * @param why there may be none, of the node
   */
  Undo until(Sign sign, Undo healing, String why) {
    return () -> {
      boolean felt;
      try {
        felt = shows(sign);
      } finally {
        healing.run();
      }
      require(felt, node, why);
    };
  }

  /**
   * @param why it was not, of the victim
   * @throws IOException if a fault was not felt
   */
  static void require(boolean felt, ServerProcess victim, String why) throws IOException {
    require(felt, victim.server().name(), why);
  }

  private static void require(boolean felt, String node, String why) throws IOException {
    if (!felt) {
      throw new NoEffectException(node + ' ' + why + ": the fault had no effect");
    }
  }
}
