package io.starling.chaos.benchmark.growth;

import io.starling.chaos.harness.load.Latencies;
import io.starling.chaos.harness.load.LatencyRecorder;
import io.starling.chaos.harness.workload.CallError;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Groups the requests of {@code grow} by the second and the phase they completed in. Thread-safe.
 */
final class Meter {
  private final LatencyRecorder small = new LatencyRecorder();
  private final LatencyRecorder large = new LatencyRecorder();
  private final Consumer<Slice> listener;
  private final EnumMap<Phase, Total> totals = new EnumMap<>(Phase.class);
  private final List<Slice> slices = new ArrayList<>();
  private Total current = Total.empty();
  private long beganNanos = System.nanoTime();
  private Phase phase = Phase.WARMING;

  /** One second of a run, counted from the end of the warm-up. */
  record Slice(int second, Phase phase, Times small, Times large, long errors) {}

  /** The requests for small and for large entries during one interval. */
  record Total(Latencies small, Latencies large) {
    static Total empty() {
      return new Total(Latencies.empty(), Latencies.empty());
    }

    Total plus(Total other) {
      return new Total(small.plus(other.small), large.plus(other.large));
    }

    Map<CallError, Long> errors() {
      return small.plus(large).errors();
    }
  }

  /**
   * @param listener receives each second, on the thread that calls {@link #tick}
   */
  Meter(Consumer<Slice> listener) {
    this.listener = listener;
  }

  LatencyRecorder recorder(boolean largeEntries) {
    return largeEntries ? large : small;
  }

  synchronized void enter(Phase next) {
    collect();
    if (phase == Phase.WARMING) {
      beganNanos = System.nanoTime();
      current = Total.empty();
    }
    phase = next;
  }

  /** Ends the last phase, after the load has stopped. The last partial second gets no slice. */
  synchronized void finish() {
    collect();
  }

  /** Ends a second. */
  synchronized void tick() {

    collect();
    int second = (int) ((System.nanoTime() - beganNanos) / 1_000_000_000);
    long errors = current.small.errorCount() + current.large.errorCount();
    Slice slice =
        new Slice(second, phase, Times.of(current.small), Times.of(current.large), errors);
    current = Total.empty();
    if (phase != Phase.WARMING) {
      slices.add(slice);
    }
    listener.accept(slice);
  }

  private void collect() {
    Total interval = new Total(small.endInterval(), large.endInterval());
    totals.merge(phase, interval, Total::plus);
    current = current.plus(interval);
  }

  synchronized Total of(Phase wanted) {
    return totals.getOrDefault(wanted, Total.empty());
  }

  synchronized List<Slice> slices() {
    return List.copyOf(slices);
  }
}
