package io.starling.chaos.evaluation.balance;

/** What can be simulated. */
enum Scenario {
  SKEW(6, 256, 60),
  LARGE(1000, 16384, 30),
  NOISE(12, 1024, 60),
  LIFE(6, 256, 60);

  final int nodes;
  final int segments;
  final int minutes;

  Scenario(int nodes, int segments, int minutes) {
    this.nodes = nodes;
    this.segments = segments;
    this.minutes = minutes;
  }

  @Override
  public String toString() {
    return name().toLowerCase(java.util.Locale.ROOT);
  }
}
