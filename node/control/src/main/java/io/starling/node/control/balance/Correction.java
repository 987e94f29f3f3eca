package io.starling.node.control.balance;

import io.starling.forecast.growth.SizeForecast;
import io.starling.forecast.shed.Prospect;
import io.starling.forecast.shed.ResourceVector;
import io.starling.storage.id.NodeId;

/**
 * The effect of a move that reports do not show yet.
 *
 * @param relieved what this node loses
 * @param borne what {@code target} gains
 * @param copy the size and growth of the data that the target gains
 */
record Correction(NodeId target, ResourceVector relieved, ResourceVector borne, SizeForecast copy) {
  private static final SizeForecast NO_DATA = SizeForecast.constant(0);

  Correction(NodeId target, ResourceVector relieved, ResourceVector borne) {
    this(target, relieved, borne, NO_DATA);
  }

  /**
   * Sizes, counts and forecasts show in the next report. Rates and growth take longer.
   *
   * @param part of the rates that does not show yet, 0 to 1
   */
  Correction ofRates(double part) {
    return new Correction(
        target, rates(relieved).times(part), rates(borne).times(part), copy.withBytes(0));
  }

  private static ResourceVector rates(ResourceVector all) {
    return ResourceVector.ZERO
        .withRates(all::get)
        .withAhead(Prospect.tabulate(all.ahead().moments(), (rate, moment) -> 0));
  }
}
