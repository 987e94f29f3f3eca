package io.starling.chaos.evaluation.policies;

import java.util.List;
import java.util.SplittableRandom;

/**
 * Loads of whole services, spread over segments by popularity. Those of one zone follow it hours
 * after those of another, as users do who live elsewhere; and chance blows on each by itself.
 */
final class SpreadLoads implements Loads {
  private static final int DAY_SECONDS = 86_400;

  /** Of the logarithm of popularity: where no key dominates, segments differ by a few times. */
  private static final double UNEVEN = 0.8;

  private final List<Curve> services;
  private final double[] shares;
  private final int zones;
  private final LoadNoise gusts;

  SpreadLoads(List<Curve> services, int segments, int zones, LoadNoise gusts) {
    this.services = services;
    this.zones = zones;
    this.gusts = gusts;
    this.shares = new double[segments];
    SplittableRandom random = new SplittableRandom(gusts.seed());
    for (int i = 0; i < segments; i++) {
      double mean = services.get(i % services.size()).mean();
      shares[i] = mean > 0 ? StrictMath.exp(UNEVEN * random.nextGaussian()) / mean : 0;
    }
  }

  @Override
  public int segments() {
    return shares.length;
  }

  @Override
  public int seconds() {
    return services.stream().mapToInt(Curve::seconds).max().orElse(0);
  }

  @Override
  public double at(int segment, int second) {
    int zone = segment / services.size() % zones;
    int behind = zone * (DAY_SECONDS / zones);
    Curve service = services.get(segment % services.size());
    return shares[segment] * service.at(second - behind) * gusts.at(segment, second);
  }
}
