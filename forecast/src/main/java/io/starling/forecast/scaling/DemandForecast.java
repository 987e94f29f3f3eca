package io.starling.forecast.scaling;

import io.starling.forecast.shed.Resource;

/**
 * What a {@link DemandForecaster} expects of one resource, as input to a {@link ScalingDecider}.
 * Immutable.
 */
public final class DemandForecast {
  final Resource resource;

  /** The peak around the time at which a node ordered now would be ready. */
  final PeakDistribution atLead;

  /** Whether that peak comes mostly from a reactive rule. */
  final boolean reactive;

  /** The highest demand that events cause within the lead time, or 0. */
  final double eventPeak;

  /** The median peak within two lead times, including events. */
  final double peakAhead;

  DemandForecast(
      Resource resource, PeakSelector.Choice atLead, double eventPeak, double peakAhead) {
    this.resource = resource;
    this.atLead = atLead.peak();
    this.reactive = atLead.reactive();
    this.eventPeak = eventPeak;
    this.peakAhead = peakAhead;
  }

  private DemandForecast(DemandForecast usual, double eventPeak, double peakAhead) {
    this.resource = usual.resource;
    this.atLead = usual.atLead;
    this.reactive = usual.reactive;
    this.eventPeak = eventPeak;
    this.peakAhead = peakAhead;
  }

  /**
   * The same with the load that events add within one and two lead times.
   *
   * @param running what they add now; the demand is taken to include it, as far as it can
   */
  DemandForecast plus(double demand, double running, double withinLead, double withinTwo) {
    double base = Math.max(eventPeak, demand) - Math.min(demand, running);
    return new DemandForecast(
        this,
        withinLead > 0 ? base + withinLead : eventPeak,
        withinTwo > 0 ? Math.max(peakAhead, base + withinTwo) : peakAhead);
  }
}
