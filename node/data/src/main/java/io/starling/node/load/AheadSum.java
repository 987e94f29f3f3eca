package io.starling.node.load;

import io.starling.gossip.status.LoadAhead;
import io.starling.gossip.status.Resources;

/**
 * Adds up by how much segments will take more of a node at one moment ahead.
 *
 * <p>Forecasts are not all wrong the same way, nor each in its own: it is reckoned as if half of
 * the variance of their errors were common to all.
 */
final class AheadSum {
  private static final double COMMON = 0.5;

  private final Margin cpu = new Margin();
  private final Margin network = new Margin();
  private final Margin diskIo = new Margin();
  private boolean foreseen;

  /** One resource. */
  private static final class Margin {
    private double change;
    private double errors;
    private double squares;

    void add(double now, double then, double margin) {
      change += then - now;
      errors += margin * then;
      squares += margin * then * margin * then;
    }

    float change() {
      return (float) change;
    }

    float most() {
      return (float) (change + Math.sqrt(COMMON * errors * errors + (1 - COMMON) * squares));
    }
  }

  /**
   * @param now as it is told: of the last seconds
   * @param then what is foreseen, or else what it was in the last minute: a burst does not last
   */
  void add(Resources now, Resources then, ExpectedDemand expected) {
    foreseen |= expected.demand() != null || !expected.added().isNone();
    cpu.add(now.cpu(), then.cpu(), expected.margin());
    network.add(now.network(), then.network(), expected.margin());
    diskIo.add(now.diskIo(), then.diskIo(), expected.margin());
  }

  /** No change at all if nothing is foreseen of any segment. */
  LoadAhead after(int seconds) {
    return foreseen
        ? new LoadAhead(
            seconds,
            cpu.change(),
            network.change(),
            cpu.most(),
            network.most(),
            diskIo.change(),
            diskIo.most())
        : new LoadAhead(seconds, 0, 0, 0, 0);
  }
}
