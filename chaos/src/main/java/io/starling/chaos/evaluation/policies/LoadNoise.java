package io.starling.chaos.evaluation.policies;

/**
 * A random factor with mean 1 for each segment, drawn at fixed intervals and interpolated linearly.
 *
 * @param strength standard deviation of its logarithm
 * @param seconds between two draws
 */
record LoadNoise(double strength, int seconds, long seed) {
  double at(int segment, int second) {
    int draw = Math.floorDiv(second, seconds);
    double part = (second - draw * (double) seconds) / seconds;
    return (1 - part) * factor(segment, draw) + part * factor(segment, draw + 1);
  }

  /** About normal: the sum of four numbers between 0 and 1 that a hash of all arguments gives. */
  private double factor(int segment, int draw) {
    long bits = mixed(seed + mixed(((long) segment << 32) + draw));
    double sum = 0;
    for (int i = 0; i < 4; i++) {
      sum += ((bits >>> (16 * i)) & 0xffff) / 65536.0;
    }
    double normal = (sum - 2) * StrictMath.sqrt(3);
    return StrictMath.exp(strength * normal - strength * strength / 2);
  }

  private static long mixed(long bits) {
    long z = (bits + 1) * 0x9e3779b97f4a7c15L;
    z = (z ^ (z >>> 30)) * 0xbf58476d1ce4e5b9L;
    z = (z ^ (z >>> 27)) * 0x94d049bb133111ebL;
    return z ^ (z >>> 31);
  }
}
