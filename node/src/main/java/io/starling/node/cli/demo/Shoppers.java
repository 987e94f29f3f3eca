package io.starling.node.cli.demo;

import io.starling.node.bench.Workload;
import java.util.SplittableRandom;

/** Plays the marketplace's load in real time. Thread-safe. */
final class Shoppers implements Workload {
  private final Marketplace market;
  private volatile Traffic traffic = Traffic.NORMAL;

  Shoppers(Marketplace market) {
    this.market = market;
  }

  void setTraffic(Traffic traffic) {
    this.traffic = traffic;
  }

  @Override
  public double ratePerSecond() {
    return market.rate(System.currentTimeMillis(), traffic);
  }

  @Override
  public byte[] nextKey(SplittableRandom random) {
    return market.drawKey(random, traffic);
  }
}
