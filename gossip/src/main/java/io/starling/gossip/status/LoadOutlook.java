package io.starling.gossip.status;

import java.util.List;

/**
 * A node's estimate of its movable load, now and at its forecast horizons.
 *
 * @param estimates the present first; empty from a release that sends none
 * @param backedOff set and read only by releases up to 0.4.0
 * @param hasShed whether it gave up segments because of load, so that having few is no reason to
 *     fill it
 * @param stall why it starts no move although it is overloaded; otherwise empty
 * @param workPrice the cores at which its forecasts price one core of {@link LatestLoad#work}; 0 if
 *     unknown
 */
public record LoadOutlook(
    List<Estimate> estimates, boolean backedOff, boolean hasShed, String stall, float workPrice) {
  public static final LoadOutlook NONE = new LoadOutlook(List.of(), false, false);

  public static final int ESTIMATES_MAX = 8;

  public LoadOutlook {
    if (estimates.size() > ESTIMATES_MAX) {
      throw new IllegalArgumentException("too many load estimates: " + estimates.size());
    }
    Amount.require("price of work", workPrice);
    estimates = List.copyOf(estimates);
  }

  public LoadOutlook(List<Estimate> estimates, boolean backedOff, boolean hasShed) {
    this(estimates, backedOff, hasShed, "", 0);
  }

  public LoadOutlook withStall(String reason) {
    return new LoadOutlook(estimates, backedOff, hasShed, reason, workPrice);
  }

  /** Means and standard deviations at a horizon, in the units of {@link Resources}. */
  public record Estimate(
      int seconds,
      float cpu,
      float network,
      float diskIo,
      float cpuDeviation,
      float networkDeviation,
      float diskIoDeviation) {
    public Estimate {
      Amount.require("seconds", seconds);
      Amount.require("cpu", cpu);
      Amount.require("network", network);
      Amount.require("disk I/O", diskIo);
      Amount.require("cpu deviation", cpuDeviation);
      Amount.require("network deviation", networkDeviation);
      Amount.require("disk I/O deviation", diskIoDeviation);
    }
  }
}
