package io.starling.chaos.simulation.world;

import io.starling.antientropy.sync.CopyWorker;
import io.starling.storage.segment.StoreFullException;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A copy thread that is as slow as its machine's disk, sometimes stalls, and sometimes fails before
 * or after its work.
 */
final class SimulatedWorker implements CopyWorker {
  private static final int STALLS_ONE_OF = 100;
  private static final int FAILS_ONE_OF = 100;
  private static final long STALL_NANOS_MAX = 1_000_000_000;

  private final SimulatedDisk disk;
  private final EventQueue queue;
  private final RandomGenerator random;
  private boolean failing = true;

  SimulatedWorker(SimulatedDisk disk, EventQueue queue, RandomGenerator random) {
    this.disk = disk;
    this.queue = queue;
    this.random = random;
  }

  void stopFailing() {
    failing = false;
  }

  @Override
  public void offload(Runnable work, Consumer<@Nullable RuntimeException> then) {
    long delayMax = random.nextInt(STALLS_ONE_OF) == 0 ? STALL_NANOS_MAX : disk.latencyMaxNanos();
    queue.after(
        1 + random.nextLong(delayMax),
        () -> {
          RuntimeException failure = drawFailure();
          if (failure == null || random.nextBoolean()) {
            work.run();
          }
          then.accept(failure);
        });
  }

  private @Nullable RuntimeException drawFailure() {
    if (disk.isFull() && random.nextBoolean()) {
      return new StoreFullException("the simulated disk is full");
    }
    return random.nextInt(FAILS_ONE_OF) == 0 && failing
        ? new IllegalStateException("the simulated worker failed")
        : null;
  }
}
