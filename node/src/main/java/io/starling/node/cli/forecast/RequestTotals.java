package io.starling.node.cli.forecast;

import io.starling.forecast.scaling.DemandHistory.Grid;
import io.starling.node.scaling.RequestRates;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/** Sums the requests of all segments in a log, at one resolution of the scaling advice. */
final class RequestTotals {
  private final Grid grid;
  private final long startMillis;
  private final double[] counts;
  private final BitSet logged = new BitSet();

  RequestTotals(Grid grid, long nowMillis) {
    this.grid = grid;
    startMillis = Math.max(0, nowMillis / grid.stepMillis() - grid.steps() + 1) * grid.stepMillis();
    counts = new double[grid.steps()];
  }

  /** Counts a steady load over a span. Times outside the grid are skipped. */
  void add(long fromMillis, long untilMillis, double perMilli) {
    long end = Math.min(untilMillis, startOf(counts.length));
    for (long at = Math.max(fromMillis, startMillis); at < end; ) {
      int step = (int) ((at - startMillis) / grid.stepMillis());
      long next = Math.min(end, startOf(step + 1));
      counts[step] += perMilli * (next - at);
      logged.set(step);
      at = next;
    }
  }

  void multiply(int factor) {
    Arrays.setAll(counts, step -> counts[step] * factor);
  }

  /**
   * The rates without the first and the last logged step, which may be incomplete. A count is
   * spread over the log's usual interval, so that hourly sums do not appear as bursts of one step.
   */
  List<RequestRates> rates() {
    int[] steps = logged.stream().toArray();
    if (steps.length < 3) {
      return List.of();
    }
    int[] gaps =
        IntStream.range(1, steps.length).map(i -> steps[i] - steps[i - 1]).sorted().toArray();
    int usual = gaps[gaps.length / 2];
    List<Float> rates = new ArrayList<>();
    for (int i = 1; i < steps.length - 1; i++) {
      int gap = steps[i + 1] - steps[i];
      int spread = gap <= 2 * usual ? gap : usual;
      double rate = counts[steps[i]] * 1000 / grid.stepMillis() / spread;
      rates.addAll(Collections.nCopies(spread, (float) Math.min(Float.MAX_VALUE, rate)));
      rates.addAll(Collections.nCopies(gap - spread, 0f));
    }
    List<RequestRates> parts = new ArrayList<>();
    for (int from = 0; from < rates.size(); from += RequestRates.STEPS_MAX) {
      int to = Math.min(rates.size(), from + RequestRates.STEPS_MAX);
      parts.add(new RequestRates(grid, startOf(steps[1] + from), rates.subList(from, to)));
    }
    return Collections.unmodifiableList(parts);
  }

  private long startOf(int step) {
    return startMillis + step * grid.stepMillis();
  }
}
