package io.starling.node.load;

/**
 * Which part of what a segment is asked is on a single key, 0 to 1.
 *
 * @param hottest on the busiest one
 * @param soon on the one that will be the busiest if each goes on rising as in the last minutes
 */
public record KeyShares(double hottest, double soon) {
  /** Nobody can say, or no key stands out. */
  public static final KeyShares NONE = new KeyShares(0, 0);
}
