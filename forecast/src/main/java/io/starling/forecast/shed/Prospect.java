package io.starling.forecast.shed;

import java.util.Arrays;

/**
 * What processor and network will have to do at some moments ahead. Which moments these are is
 * agreed upon by all who compare loads; a load that says nothing of one stays as it is.
 *
 * <p>Memory, disk and presence change with what is held, not with what is asked for: they count as
 * they are now.
 */
public final class Prospect {
  /** Nothing is foreseen: all stays as it is. */
  public static final Prospect NONE = new Prospect(new double[0], new double[0]);

  private final double[] cpu;
  private final double[] network;

  private Prospect(double[] cpu, double[] network) {
    this.cpu = cpu;
    this.network = network;
  }

  /**
   * One amount for each moment, the nearest first.
   *
   * @param cpu cores
   * @param network bytes a second
   */
  public static Prospect of(double[] cpu, double[] network) {
    if (cpu.length != network.length
        || !Arrays.stream(cpu).allMatch(Double::isFinite)
        || !Arrays.stream(network).allMatch(Double::isFinite)) {
      throw new IllegalArgumentException(
          "projected load must be finite and of equal length: CPU "
              + Arrays.toString(cpu)
              + ", network "
              + Arrays.toString(network));
    }
    return new Prospect(cpu.clone(), network.clone());
  }

  /** How many moments are foreseen. */
  public int moments() {
    return cpu.length;
  }

  /** Cores at a moment, from 1. */
  double cpu(int moment) {
    return cpu[moment - 1];
  }

  /** Bytes a second at a moment, from 1. */
  double network(int moment) {
    return network[moment - 1];
  }

  /** What is ahead of a load together with so many times another. */
  static Prospect sum(ResourceVector load, double factor, ResourceVector other) {
    int moments = Math.max(load.ahead().moments(), other.ahead().moments());
    if (moments == 0) {
      return NONE;
    }
    double[] cpu = new double[moments];
    double[] network = new double[moments];
    for (int i = 0; i < moments; i++) {
      cpu[i] = load.cpuAt(i + 1) + factor * other.cpuAt(i + 1);
      network[i] = load.networkAt(i + 1) + factor * other.networkAt(i + 1);
    }
    return new Prospect(cpu, network);
  }

  /** What is ahead of all together. */
  static Prospect sum(Iterable<ResourceVector> loads) {
    int moments = 0;
    for (ResourceVector load : loads) {
      moments = Math.max(moments, load.ahead().moments());
    }
    if (moments == 0) {
      return NONE;
    }
    double[] cpu = new double[moments];
    double[] network = new double[moments];
    for (ResourceVector load : loads) {
      for (int i = 0; i < moments; i++) {
        cpu[i] += load.cpuAt(i + 1);
        network[i] += load.networkAt(i + 1);
      }
    }
    return new Prospect(cpu, network);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Prospect that
        && Arrays.equals(cpu, that.cpu)
        && Arrays.equals(network, that.network);
  }

  @Override
  public int hashCode() {
    return 31 * Arrays.hashCode(cpu) + Arrays.hashCode(network);
  }

  @Override
  public String toString() {
    return "cores " + Arrays.toString(cpu) + ", bytes per second " + Arrays.toString(network);
  }
}
