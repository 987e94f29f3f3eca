package io.starling.node.command.stream.value;

import java.util.OptionalLong;

/**
 * How far a consumer group has read.
 *
 * @param entriesRead how many entries were ever added up to that ID, or {@link #UNKNOWN}
 */
public record GroupPosition(StreamId lastDelivered, long entriesRead) {
  public static final long UNKNOWN = -1;

  /** The position after delivering the next entry. */
  public GroupPosition after(StreamId id, StreamValue stream) {
    return new GroupPosition(
        id, isCountValidFrom(id, stream) ? entriesRead + 1 : addedUpTo(id, stream));
  }

  /** How many entries are still to be delivered; empty if deletions hide that. */
  public OptionalLong lag(StreamValue stream) {
    long read =
        stream.entriesAdded() > 0 && isCountValidFrom(lastDelivered, stream)
            ? entriesRead
            : addedUpTo(lastDelivered, stream);
    return read == UNKNOWN ? OptionalLong.empty() : OptionalLong.of(stream.entriesAdded() - read);
  }

  private boolean isCountValidFrom(StreamId id, StreamValue stream) {
    return entriesRead != UNKNOWN
        && (id.isAfter(stream.maxDeletedId())
            || stream.entries().size() == 0
            || !mayHaveGaps(stream));
  }

  private static boolean mayHaveGaps(StreamValue stream) {
    return !stream.maxDeletedId().equals(StreamId.MIN)
        && !stream.entries().firstId().isAfter(stream.maxDeletedId());
  }

  /** As in Redis, this is known only at the two ends of a stream. */
  private static long addedUpTo(StreamId id, StreamValue stream) {
    long added = stream.entriesAdded();
    int length = stream.entries().size();
    int toLast = id.compareTo(stream.lastGeneratedId());
    if (added == 0 || toLast == 0 || (toLast < 0 && length == 0)) {
      return added;
    }
    int toFirst = id.compareTo(stream.entries().firstId());
    return toFirst > 0 || mayHaveGaps(stream) ? UNKNOWN : added - length + (toFirst == 0 ? 1 : 0);
  }
}
