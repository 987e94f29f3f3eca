package io.starling.forecast.shed;

/**
 * What dividing a segment gains and costs, by the potential and the prices of moves. A segment is
 * served by one event loop, so it weighs like a node of that size.
 *
 * @param gain as a share of what the undivided segment has to lose
 */
public record SplitPrice(double gain, double cost) {
  /**
   * @param utilisation of what one segment can use, above 0
   * @param share of it that would leave, 0 to 1
   * @param bytes that would be transferred
   */
  public static SplitPrice of(Policy policy, double utilisation, double share, double bytes) {
    double gain =
        Potential.of(utilisation)
            - Potential.of(utilisation * share)
            - Potential.of(utilisation * (1 - share));
    return new SplitPrice(gain / Potential.stake(utilisation), Pricing.transfer(policy, bytes));
  }

  public boolean paysOff(Policy policy) {
    return gain - cost >= policy.minGain();
  }
}
