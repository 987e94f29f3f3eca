package io.starling.node.load;

/**
 * A key that is used a lot.
 *
 * @param key its first 256 bytes
 * @param readsPerSecond over the last ten seconds, as far as samples tell
 * @param writesPerSecond the same of what may write
 * @param usualPerSecond reads and writes over the last five minutes
 * @param share part of the segment's commands that are on this key, 0 to 1
 */
public record HotKey(
    int segment,
    byte[] key,
    double readsPerSecond,
    double writesPerSecond,
    double usualPerSecond,
    double share) {
  public double perSecond() {
    return readsPerSecond + writesPerSecond;
  }
}
