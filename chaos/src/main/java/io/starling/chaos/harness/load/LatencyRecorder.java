package io.starling.chaos.harness.load;

import io.starling.chaos.harness.workload.CallError;
import java.util.Map;
import java.util.TreeMap;
import org.HdrHistogram.Recorder;

/** Collects latencies and errors from many threads, one interval at a time. */
public final class LatencyRecorder {
  private final Recorder recorder = new Recorder(Latencies.DIGITS);
  private Map<CallError, Long> errors = new TreeMap<>();
  private long beginNanos = System.nanoTime();

  /** Records the time from when a request was due until it completed. */
  public void completed(long latencyNanos) {
    recorder.recordValue(Math.max(0, latencyNanos));
  }

  public synchronized void failed(CallError error) {
    errors.merge(error, 1L, Long::sum);
  }

  /** Returns the current interval and starts the next. */
  public synchronized Latencies endInterval() {
    long now = System.nanoTime();
    Latencies interval =
        new Latencies((now - beginNanos) / 1e9, recorder.getIntervalHistogram(), errors);
    errors = new TreeMap<>();
    beginNanos = now;
    return interval;
  }
}
