package io.starling.chaos.harness.faults;

import io.starling.chaos.harness.process.ProcessClocks;
import io.starling.chaos.harness.workload.Workload;
import java.io.IOException;
import java.time.Duration;

/** Nodes that are wrong about the time. */
final class ClockFaults {
  private static final int JUMP_MINUTES_MAX = 30;
  private static final int JUMP_PAUSE_MILLIS = 300;

  /** Leases hold with clocks that are 2 % apart, and not beyond. */
  private static final int DRIFT_PPM = 15_000;

  private ClockFaults() {}

  /** To and fro. Nothing but deadlines may depend on it. */
  static Undo jump(Scene scene) throws IOException {
    ProcessClocks clocks = scene.clocks();
    Workload load = scene.load();
    load.expectClocksApart(Duration.ofMinutes(2 * JUMP_MINUTES_MAX));
    Undo end =
        Repetition.of(() -> {
          int seconds = 60 * JUMP_MINUTES_MAX;
          clocks.set(Duration.ofSeconds(scene.random().nextInt(-seconds, seconds)));
          Thread.sleep(JUMP_PAUSE_MILLIS);
        });
    return () -> {
      end.run();
      clocks.set(Duration.ZERO);
      load.expectRightClocks();
    };
  }

  /** That by which leases are measured. */
  static Undo drift(Scene scene) throws IOException {
    ProcessClocks clocks = scene.clocks();
    clocks.drift(scene.random().nextBoolean() ? DRIFT_PPM : -DRIFT_PPM);
    return () -> clocks.drift(0);
  }
}
