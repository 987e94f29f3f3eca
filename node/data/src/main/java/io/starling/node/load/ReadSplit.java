package io.starling.node.load;

/**
 * How much of a segment's reads this node answers, 0 to 1. Both roles are given, because the role
 * may have changed since the reads were counted.
 *
 * @param backups the number of copies that the primary sends each write to
 */
public record ReadSplit(double asPrimary, double asBackup, int backups) {
  /** The primary answers all reads. */
  public static final ReadSplit NONE = new ReadSplit(1, 0, 0);
}
