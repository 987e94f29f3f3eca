package io.starling.node.history;

import java.util.SortedMap;

/** What members of a segment say to each other about its past load. Each may be lost. */
public sealed interface HistoryMessage {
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

  /**
   * The reads of about the last second, by segment. It needs feature level 5.
   *
   * @param reads those that the sender has answered
   * @param unrecorded those that no history has yet, of the segments that the receiver leads
   */
  record ReadsAnswered(SortedMap<Integer, Long> reads, SortedMap<Integer, ReadCount> unrecorded)
      implements HistoryMessage {}
}
