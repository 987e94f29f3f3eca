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
 * @param baseline the commands per second of the last minute that the predictions know; infinite if
 *     unknown
 */
public record SegmentForecast(
    List<Prediction> predictions,
    SegmentUse perCommand,
    double marginalShare,
    List<SegmentUse> added,
    double baseline) {
  public static final SegmentForecast NONE =
      new SegmentForecast(List.of(), new SegmentUse(Demand.NONE, Resources.NONE, Resources.NONE));

  /** A forecast without a baseline. */
  public SegmentForecast(
      List<Prediction> predictions,
      SegmentUse perCommand,
      double marginalShare,
      List<SegmentUse> added) {
    this(predictions, perCommand, marginalShare, added, Double.POSITIVE_INFINITY);
  }

  /** A forecast to which no event adds a rate. */
  public SegmentForecast(
      List<Prediction> predictions, SegmentUse perCommand, double marginalShare) {
    this(predictions, perCommand, marginalShare, List.of());
  }

  /** A forecast whose cost is proportional to the load. */
  public SegmentForecast(List<Prediction> predictions, SegmentUse perCommand) {
    this(predictions, perCommand, 1);
  }

  /**
   * Predictions advance by the minute, and add their rise to the present level. So what the load
   * has already risen since the baseline is taken out of them, or it would count twice.
   *
   * @param commands the present level, in the unit of the predictions
   */
  public SegmentForecast at(double commands) {
    double risen = commands - baseline;
    return risen > 0
        ? new SegmentForecast(
            predictions.stream().map(each -> without(each, risen)).toList(),
            perCommand,
            marginalShare,
            added,
            commands)
        : this;
  }

  private Prediction without(Prediction prediction, double risen) {
    double rise = prediction.offset() + (prediction.persistence() - 1) * baseline;
    double counted =
        Math.min(prediction.offset(), prediction.persistence() * Math.min(risen, rise));
    return new Prediction(
        prediction.persistence(),
        prediction.offset() - Math.max(0, counted),
        prediction.deviation());
  }
}
