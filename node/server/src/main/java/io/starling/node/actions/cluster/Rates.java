package io.starling.node.actions.cluster;

/** Rates as the cluster reports show them. */
final class Rates {
  private Rates() {}

  /** Two decimals, which keeps long arrays short. */
  static double rounded(double rate) {
    return Math.rint(100 * rate) / 100;
  }
}
