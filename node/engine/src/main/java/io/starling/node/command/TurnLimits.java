package io.starling.node.command;

/**
 * What a request may take of an event loop at feature level 3. Beyond any of these it is {@link
 * Outgrown}.
 *
 * @param workUnits see {@link SegmentView#charge}
 * @param writeBytes of its keys and values in one segment
 * @param heldBytes of its reply, of a command's working memory, or of what a transaction has read
 * @param rounds evaluations of a transaction across segments
 * @param arguments of such a transaction
 */
public record TurnLimits(
    long workUnits, long writeBytes, long heldBytes, int rounds, int arguments) {
  /** A value that fills an entry stays within these. */
  public static final TurnLimits DEFAULT = new TurnLimits(500_000, 11L << 20, 12L << 20, 16, 8_192);
}
