package io.starling.node.scaling;

import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.Resources;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/**
 * The ratio of a resource's measured use to the part that segments account for. Forwarding and
 * garbage collection grow with the load, and so need nodes too. The median over times without
 * migration excludes the bursts that a new node causes. A lower recent median takes precedence, so
 * that overhead that has ended, such as compilation after a start, orders no node.
 */
final class Overhead {
  private static final int SAMPLES_MIN = 120;
  private static final int SAMPLES_MAX = 600;
  private static final int RECENT_SAMPLES = 30;
  private static final double RATIO_MAX = 4;

  /** Below this utilisation, fixed costs would dominate the ratio. */
  private static final double UTILISATION_MIN = 0.1;

  private final ToDoubleFunction<Resources> resource;
  private final ArrayDeque<Double> ratios = new ArrayDeque<>();

  Overhead(ToDoubleFunction<Resources> resource) {
    this.resource = resource;
  }

  /** Takes a sample and returns the ratio, which is 1 until there are enough samples. */
  double observe(List<NodeReport> reports) {
    double movable = total(reports, report -> report.load().movable());
    if (movable > UTILISATION_MIN * total(reports, report -> report.load().capacity())
        && reports.stream().allMatch(report -> report.moves().underWay() == 0)) {
      if (ratios.size() == SAMPLES_MAX) {
        ratios.removeFirst();
      }
      ratios.addLast(
          Math.clamp(total(reports, report -> report.load().used()) / movable, 1, RATIO_MAX));
    }
    return ratios.size() < SAMPLES_MIN
        ? 1
        : Math.min(medianOfLast(ratios.size()), medianOfLast(RECENT_SAMPLES));
  }

  private double medianOfLast(int count) {
    return ratios.stream().skip(ratios.size() - count).sorted().toList().get(count / 2);
  }

  private double total(List<NodeReport> reports, Function<NodeReport, Resources> part) {
    return reports.stream().map(part).mapToDouble(resource).sum();
  }
}
