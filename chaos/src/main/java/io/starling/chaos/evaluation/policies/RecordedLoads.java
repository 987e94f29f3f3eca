package io.starling.chaos.evaluation.policies;

import io.starling.node.cli.series.Load;
import java.util.List;

/** Each segment has the load that was recorded of its keys. */
record RecordedLoads(List<Curve> curves) implements Loads {
  static RecordedLoads of(List<Load> loads) {
    return new RecordedLoads(loads.stream().map(Curve::of).toList());
  }

  @Override
  public int segments() {
    return curves.size();
  }

  @Override
  public int seconds() {
    return curves.getFirst().seconds();
  }

  @Override
  public double at(int segment, int second) {
    return curves.get(segment).at(second);
  }
}
