package io.starling.node.history;

/**
 * A history, or what is new in it, as it is kept and told.
 *
 * @param segment whose it is; {@link #NODE} for the node's own
 * @param history as {@link io.starling.forecast.history.HistoryCodec} writes it
 */
public record HistoryPart(int segment, byte[] history) {
  public static final int NODE = -1;
}
