package io.starling.node.ping;

/**
 * What a node measures of itself, for its peers to compare with their own.
 *
 * @param cores the processor time that it uses
 * @param networkBytes sent and received per second
 * @param syncMillis how long its disk has lately taken for a sync
 */
public record Vitals(float cores, float networkBytes, int syncMillis) {
  public static final Vitals IDLE = new Vitals(0, 0, 0);
}
