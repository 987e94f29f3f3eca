package io.starling.forecast.scaling;

import io.starling.forecast.shed.Resource;
import io.starling.forecast.shed.ResourceVector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Decides how many nodes a cluster should have: a {@link DemandForecaster} for each resource that
 * follows the request rate, feeding one {@link ScalingDecider}. Not thread-safe.
 */
public final class ScalingPlanner {
  private ScalingRule rule;
  private final DemandHistory history;
  private final Map<Resource, DemandForecaster> forecasters = new EnumMap<>(Resource.class);
  private final ScalingDecider decider;

  /** The planner only reads the history. */
  public ScalingPlanner(ScalingRule rule, DemandHistory history) {
    this.rule = rule;
    this.history = history;
    decider = new ScalingDecider(rule);
    retrain();
  }

  /** Looks this far ahead from now on. Retrains, but does not restart the scale-in delay. */
  public void setLead(Duration lead) {
    rule = rule.withLead(lead);
    decider.setLead(lead);
    retrain();
  }

  /** Makes the next plan train on the whole history. Call it after past steps have changed. */
  public void retrain() {
    for (Resource resource : Resource.RATES) {
      forecasters.put(resource, new DemandForecaster(history, resource, rule.lead()));
    }
  }

  public ScalingRule rule() {
    return rule;
  }

  /**
   * Call after each sample. The first call trains on the whole history, and a new planner releases
   * no node for one scale-in delay.
   */
  public ScalingPlan plan(long nowMillis, ScalingInput input) {
    return plan(nowMillis, input, time -> ResourceVector.ZERO);
  }

  /**
   * The same, with events that add load and do not multiply it.
   *
   * @param addedWithin the most that they add to the cluster between now and so much later
   */
  public ScalingPlan plan(
      long nowMillis, ScalingInput input, Function<Duration, ResourceVector> addedWithin) {
    ResourceVector running = addedWithin.apply(Duration.ZERO);
    ResourceVector near = addedWithin.apply(rule.lead());
    ResourceVector far = addedWithin.apply(rule.lead().multipliedBy(ScalingRule.LOOK_AHEAD_LEADS));
    List<DemandForecast> forecasts = new ArrayList<>();
    forecasters.forEach((resource, forecaster) -> {
      double demand = input.load().get(resource);
      forecasts.add(
          forecaster
              .forecast(nowMillis, demand, input.events())
              .plus(demand, running.get(resource), near.get(resource), far.get(resource)));
    });
    return decider.decide(nowMillis, input, forecasts);
  }
}
