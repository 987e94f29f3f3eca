package io.starling.node.admin;

import io.starling.forecast.capacity.Space;
import io.starling.forecast.growth.SizeForecast;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The forecast of a node's memory or disk use, if its copies stay where they are.
 *
 * @param limitBytes the use at which writes are refused; null if there is none
 * @param fullInSeconds null if it is not forecast to fill
 * @param earliestSeconds the start of the 90% interval of that time; null if beyond the forecast
 * @param latestSeconds its end; null if beyond the forecast
 */
public record GrowthForecast(
    long bytes,
    @Nullable Long limitBytes,
    @Nullable Long fullInSeconds,
    @Nullable Long earliestSeconds,
    @Nullable Long latestSeconds,
    List<Peak> ahead) {
  /** The highest size within a time, with its 90% interval. */
  public record Peak(int seconds, long bytes, long lowBytes, long highBytes) {
    /** One for each horizon that is forecast. */
    public static List<Peak> of(SizeForecast size) {
      return size.horizons().stream()
          .map(at ->
              new Peak(
                  at,
                  (long) size.peak(at, 0),
                  (long) size.peak(at, -Space.INTERVAL),
                  (long) size.peak(at, Space.INTERVAL)))
          .toList();
    }
  }

  public static GrowthForecast of(Space space) {
    return new GrowthForecast(
        (long) space.use().bytes(),
        finite(space.limitBytes()),
        finite(space.secondsUntilFull(0)),
        finite(space.secondsUntilFull(Space.INTERVAL)),
        finite(space.secondsUntilFull(-Space.INTERVAL)),
        Peak.of(space.use()));
  }

  private static @Nullable Long finite(double value) {
    return Double.isFinite(value) ? Long.valueOf((long) Math.ceil(value)) : null;
  }
}
