package io.starling.node.scaling;

import io.starling.forecast.shed.Resource;
import io.starling.forecast.shed.ResourceVector;
import java.time.Duration;
import java.util.ArrayDeque;

/** Averages the rates of the last samples, so that a burst of a few seconds orders no machine. */
final class RecentLoad {
  /** A minute, the resolution at which the scaling rule is simulated. */
  private static final int SAMPLES_MAX = 60;

  private static final int WINDOWS_PER_LEAD = 6;

  private final ArrayDeque<ResourceVector> samples = new ArrayDeque<>();
  private final int window;

  RecentLoad(Duration lead) {
    window = Math.clamp(lead.toSeconds() / WINDOWS_PER_LEAD, 1, SAMPLES_MAX);
  }

  /** Adds the sample of one second, and returns it with averaged rates. */
  ResourceVector smooth(ResourceVector load) {
    if (samples.size() == window) {
      samples.removeFirst();
    }
    samples.addLast(load);
    return ResourceVector.sum(samples)
        .times(1.0 / samples.size())
        .with(Resource.MEMORY, load.memory())
        .with(Resource.DISK, load.disk());
  }
}
