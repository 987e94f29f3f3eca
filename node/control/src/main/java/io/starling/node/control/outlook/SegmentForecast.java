package io.starling.node.control.outlook;

import io.starling.forecast.model.ShortTermModel.Prediction;
import io.starling.gossip.status.Resources;
import io.starling.node.load.Demand;
import io.starling.node.load.SegmentUse;
import java.util.List;

/**
 * The forecast of one segment at the horizons that moves are decided for.
 *
 * @param predictions in commands per second; empty if there is no forecast
 * @param perCommand this node's part of one command per second, and the resources that it takes
 * @param marginalShare the part of that CPU cost that each additional command has
 * @param added what events add at each horizon, priced for a primary; empty if they add nothing
 */
public record SegmentForecast(
    List<Prediction> predictions,
    SegmentUse perCommand,
    double marginalShare,
    List<SegmentUse> added) {
  public static final SegmentForecast NONE =
      new SegmentForecast(List.of(), new SegmentUse(Demand.NONE, Resources.NONE, Resources.NONE));

  /** A forecast to which no event adds a rate. */
  public SegmentForecast(
      List<Prediction> predictions, SegmentUse perCommand, double marginalShare) {
    this(predictions, perCommand, marginalShare, List.of());
  }

  /** A forecast whose cost is proportional to the load. */
  public SegmentForecast(List<Prediction> predictions, SegmentUse perCommand) {
    this(predictions, perCommand, 1);
  }
}
