package io.starling.node.scaling;

import io.starling.forecast.shed.ResourceVector;
import java.time.Duration;
import java.util.Optional;

/**
 * Measures the load that one request causes, to convert imported request rates. Each estimate takes
 * twice as many samples as the last and replaces it, because requests cost more on a new cluster.
 */
final class RequestCost {
  /** At a smaller share of the imported mean rate, fixed costs would dominate. */
  private static final double RATE_SHARE_MIN = 0.5;

  private static final int FIRST_ESTIMATES_PER_LEAD = 3;
  private static final int FIRST_SAMPLES_MIN = 10;
  private static final int FIRST_SAMPLES_MAX = 300;
  private static final int SAMPLES_MAX = 3_600;

  private final double rateMin;
  private int samplesWanted;
  private int samples;
  private double requests;
  private ResourceVector load = ResourceVector.ZERO;
  private boolean known;

  RequestCost(double importedMeanRate, Duration lead) {
    rateMin = RATE_SHARE_MIN * importedMeanRate;
    samplesWanted =
        Math.clamp(
            lead.toSeconds() / FIRST_ESTIMATES_PER_LEAD, FIRST_SAMPLES_MIN, FIRST_SAMPLES_MAX);
  }

  /** Takes the sample of one second, and returns an estimate if that completes one. */
  Optional<ResourceVector> observe(ClusterDemand demand) {
    double rate = demand.requestsPerSecond();
    if (rate <= 0 || rate < rateMin) {
      return Optional.empty();
    }
    requests += rate;
    load = load.plus(demand.load());
    if (++samples < samplesWanted) {
      return Optional.empty();
    }
    ResourceVector cost = load.times(1 / requests);
    known = true;
    samplesWanted *= 2;
    samples = 0;
    requests = 0;
    load = ResourceVector.ZERO;
    return Optional.of(cost);
  }

  boolean isKnown() {
    return known;
  }

  /** Whether the last estimate needs no further correction. */
  boolean isFinal() {
    return samplesWanted > SAMPLES_MAX;
  }
}
