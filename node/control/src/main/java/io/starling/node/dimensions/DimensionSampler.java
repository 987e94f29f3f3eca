package io.starling.node.dimensions;

import io.starling.node.keypattern.KeyPatterns;
import io.starling.node.load.HotKeys;
import java.util.List;

/** Matches the sampled keys of one event loop. Its lock is contended only when a step ends. */
public final class DimensionSampler implements HotKeys.SampleListener {
  private final KeyPatterns patterns;
  private Tally tally = new Tally(List.of(), List.of(), 0);

  DimensionSampler(KeyPatterns patterns) {
    this.patterns = patterns;
  }

  @Override
  public synchronized void sampled(int segment, byte[] key, boolean mayWrite) {
    tally.add(segment, patterns.values(key), mayWrite);
  }

  synchronized Tally swap(Tally next) {
    Tally finished = tally;
    tally = next;
    return finished;
  }
}
