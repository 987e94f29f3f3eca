package io.starling.forecast.shed;

import java.util.Arrays;

/**
 * The mean and variance of a load, for each of the {@link Resource#RATES} and each moment. Moment 0
 * is the present, and the forecast horizons follow, nearest first. Beyond its last moment, a load
 * is assumed to be as it is now.
 */
public final class Outlook {
  /** The number of rates. A rate is named by its index in {@link Resource#RATES}. */
  public static final int RATES = Resource.RATES.size();

  public static final Outlook ZERO = of(ResourceVector.ZERO);

  private final double[] means;
  private final double[] variances;

  private Outlook(double[] means, double[] variances) {
    this.means = means;
    this.variances = variances;
  }

  /** Both arrays are indexed by {@code moment * RATES + rate}. */
  public static Outlook of(double[] means, double[] variances) {
    if (means.length == 0 || means.length % RATES != 0 || means.length != variances.length) {
      throw new IllegalArgumentException(
          "an outlook needs " + RATES + " means and variances for each moment");
    }
    return new Outlook(means.clone(), variances.clone());
  }

  /** A load that is certain to stay as it is now. */
  public static Outlook of(ResourceVector load) {
    double[] means = new double[RATES];
    for (int rate = 0; rate < RATES; rate++) {
      means[rate] = load.get(Resource.RATES.get(rate));
    }
    return new Outlook(means, new double[RATES]);
  }

  /** The number of moments, including the present. */
  public int moments() {
    return means.length / RATES;
  }

  public double mean(int moment, int rate) {
    return means[index(moment, rate)];
  }

  public double variance(int moment, int rate) {
    return variances[index(moment, rate)];
  }

  /** The sum with an independent load. */
  public Outlook plus(Outlook other) {
    return add(other, 1);
  }

  /** What remains without an independent part of this load. */
  public Outlook minus(Outlook part) {
    return add(part, -1);
  }

  /** The same load, but zero before a moment. */
  public Outlook from(int moment) {
    Outlook later = of(means, variances);
    int end = Math.min(means.length, moment * RATES);
    Arrays.fill(later.means, 0, end, 0);
    Arrays.fill(later.variances, 0, end, 0);
    return later;
  }

  /** A load with these means as its rates, now and at so many horizons. */
  ResourceVector replacing(ResourceVector load, int horizons) {
    return load.withRates(rate -> mean(0, rate.rateIndex()))
        .withAhead(Prospect.tabulate(horizons, (rate, moment) -> mean(moment, rate.rateIndex())));
  }

  private Outlook add(Outlook other, int sign) {
    int moments = Math.max(moments(), other.moments());
    Outlook sum = new Outlook(new double[moments * RATES], new double[moments * RATES]);
    for (int moment = 0; moment < moments; moment++) {
      for (int rate = 0; rate < RATES; rate++) {
        sum.means[moment * RATES + rate] = mean(moment, rate) + sign * other.mean(moment, rate);
        sum.variances[moment * RATES + rate] =
            variance(moment, rate) + sign * other.variance(moment, rate);
      }
    }
    return sum;
  }

  private int index(int moment, int rate) {
    int index = moment * RATES + rate;
    return index < means.length ? index : rate;
  }
}
