package io.starling.node.replication.protocol;

/**
 * How many copies a loop is filled with at a time, whoever sends them.
 *
 * @param atATime copies; those that send more are told to ask again
 * @param smallBytes a copy of fewer comes in a frame or two, and waits for nobody
 */
public record LoadSettings(int atATime, long smallBytes) {
  /** Two from each of some sources. */
  public static final LoadSettings DEFAULT = new LoadSettings(8, 128 << 10);

  public LoadSettings {
    if (atATime < 1 || smallBytes < 0) {
      throw new IllegalArgumentException(
          "invalid bulk load settings: concurrency "
              + atATime
              + ", small-segment threshold "
              + smallBytes);
    }
  }
}
