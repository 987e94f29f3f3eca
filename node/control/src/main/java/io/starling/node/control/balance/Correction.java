package io.starling.node.control.balance;

import io.starling.forecast.growth.SizeForecast;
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
}
