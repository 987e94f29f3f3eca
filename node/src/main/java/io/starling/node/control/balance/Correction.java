package io.starling.node.control.balance;

import io.starling.forecast.shed.Prospect;
import io.starling.forecast.shed.ResourceVector;
import io.starling.storage.id.NodeId;

/**
 * What this node has set in motion, and nobody tells yet.
 *
 * @param relieved what this node is rid of
 * @param borne what {@code target} bears for it
 */
record Correction(NodeId target, ResourceVector relieved, ResourceVector borne) {
  /**
   * What is counted or foreseen shows at once; only what is measured takes its time.
   *
   * @param part of that which does not show yet, 0 to 1
   */
  Correction ofRates(double part) {
    return new Correction(target, rates(relieved).times(part), rates(borne).times(part));
  }

  /** The same if its target takes so many times the cores for it. */
  Correction withCores(double times) {
    ResourceVector all = borne;
    ResourceVector learned =
        new ResourceVector(
            times * all.cpu(),
            all.memory(),
            all.disk(),
            all.network(),
            all.presence(),
            all.ahead());
    return new Correction(target, relieved, learned);
  }

  private static ResourceVector rates(ResourceVector all) {
    double[] nothing = new double[all.ahead().moments()];
    return new ResourceVector(all.cpu(), 0, 0, all.network(), 0, Prospect.of(nothing, nothing));
  }
}
