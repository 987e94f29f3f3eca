package io.starling.chaos.checker;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a read has found at one key, and when that can have been written.
 *
 * @param isAbsent whether it found nothing
 * @param origins the writes that can have left what was found
 */
record SeenValue(Operation read, boolean isAbsent, List<Operation> origins) {
  /** What no write has left is older than all that any has. */
  static final long BEGINNING = Long.MIN_VALUE;

  /**
   * @param key one of those that the operation touches
   * @param writes of that key
   * @return empty if the operation is no read that was answered
   */
  static Optional<SeenValue> of(Operation operation, String key, KeyHistory writes) {
    return switch (operation.outcome()) {
      case Outcome.Returned(String value) when operation.call() instanceof Call.Read ->
          Optional.of(found(operation, value, writes));
      case Outcome.ReturnedAll(List<@Nullable String> values) ->
          Optional.of(found(operation, values.get(operation.keys().indexOf(key)), writes));
      case Outcome.Returned r -> Optional.empty();
      case Outcome.Applied a -> Optional.empty();
      case Outcome.Declined d -> Optional.empty();
      case Outcome.NotApplied n -> Optional.empty();
      case Outcome.Unknown u -> Optional.empty();
    };
  }

  private static SeenValue found(Operation read, @Nullable String value, KeyHistory writes) {
    return new SeenValue(read, value == null, writes.origins(value));
  }

  /** Whether it can have been there after what others had seen before. */
  boolean canFollow(long seen) {
    return (isAbsent && seen == BEGINNING)
        || origins.stream().anyMatch(write -> writtenUntil(write) >= seen);
  }

  /**
   * It was written no earlier than this. Every key was absent once, so that its absence says
   * something only after a value was seen: then somebody has deleted that.
   */
  long writtenFrom(long seen) {
    if (isAbsent && seen == BEGINNING) {
      return BEGINNING;
    }
    return origins.stream()
        .filter(write -> writtenUntil(write) >= seen)
        .mapToLong(Operation::invokedAt)
        .min()
        .orElse(BEGINNING);
  }

  /** Without an answer nobody knows how late it takes effect. */
  private static long writtenUntil(Operation write) {
    return write.happened() ? write.completedAt() : Long.MAX_VALUE;
  }
}
