package io.starling.gossip.status;

/**
 * By how much a node expects to bear more at a moment ahead, with the segments that it holds now;
 * negative where it will be less.
 *
 * @param seconds until then
 * @param cpu cores
 * @param network bytes a second, sent and received together
 * @param cpuMost cores that it will hardly exceed
 * @param networkMost bytes a second that it will hardly exceed
 */
public record LoadAhead(int seconds, float cpu, float network, float cpuMost, float networkMost) {
  public LoadAhead {
    Amount.require("seconds", seconds);
    if (!(Float.isFinite(cpu)
        && Float.isFinite(network)
        && Float.isFinite(cpuMost)
        && Float.isFinite(networkMost))) {
      throw new IllegalArgumentException(
          "load forecast for " + seconds + " seconds ahead is not finite");
    }
  }
}
