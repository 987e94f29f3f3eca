package io.starling.node.command.hyperloglog;

/** The 16,384 registers of a HyperLogLog, a byte each. */
final class Registers {
  static final int INDEX_BITS = 14;
  static final int COUNT = 1 << INDEX_BITS;
  static final int RANK_BITS = Long.SIZE - INDEX_BITS;

  private final byte[] ranks = new byte[COUNT];

  int get(int index) {
    return ranks[index];
  }

  void raise(int index, int rank) {
    ranks[index] = (byte) Math.max(ranks[index], rank);
  }

  /** Ertl, "New cardinality estimation algorithms for HyperLogLog sketches" (2017), algorithm 6. */
  long estimate() {
    int[] histogram = new int[Long.SIZE];
    for (byte rank : ranks) {
      histogram[rank]++;
    }
    double sum = COUNT * tau(1 - (double) histogram[RANK_BITS + 1] / COUNT);
    for (int rank = RANK_BITS; rank > 0; rank--) {
      sum = (sum + histogram[rank]) / 2;
    }
    sum += COUNT * sigma((double) histogram[0] / COUNT);
    return Math.round(0.5 / Math.log(2) * COUNT * COUNT / sum);
  }

  /** Both series have converged long before their last term. */
  private static double sigma(double emptyShare) {
    double sum = emptyShare;
    double power = emptyShare;
    for (int k = 0; k < Long.SIZE; k++) {
      power *= power;
      sum += Math.scalb(power, k);
    }
    return sum;
  }

  private static double tau(double unsaturatedShare) {
    double sum = 1 - unsaturatedShare;
    double root = unsaturatedShare;
    for (int k = 1; k < Long.SIZE; k++) {
      root = Math.sqrt(root);
      sum -= Math.scalb((1 - root) * (1 - root), -k);
    }
    return sum / 3;
  }
}
