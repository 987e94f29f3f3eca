package io.starling.node.history;

/** What members of a segment say to each other about its past load. Each may be lost. */
public sealed interface HistoryMessage {
  int segment();

  /**
   * Tell me what you know from a moment on; all of it, if you know more of the time before than I.
   *
   * @param sinceMillis the moment; 0 for who knows nothing
   * @param hoursBefore hours that I know of the time before
   */
  record HistoryWanted(int segment, long sinceMillis, int hoursBefore) implements HistoryMessage {}

  /**
   * That is what I know.
   *
   * @param history as {@link io.starling.forecast.history.HistoryCodec} writes it
   */
  record HistoryReply(int segment, byte[] history) implements HistoryMessage {}
}
