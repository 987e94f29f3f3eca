package io.starling.node.events;

import io.starling.forecast.calendar.KnownEvent;
import io.starling.forecast.calendar.SeenEffect;
import io.starling.storage.id.HashSlot;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Something that was announced, or taken back. An event is named by its kind and its beginning.
 *
 * @param event what happens, and when for the first time
 * @param repetition how often it comes again
 * @param firstSlot of those whose load changes
 * @param lastSlot of those whose load changes
 * @param removed whether it was taken back
 * @param changedAtMillis when an operator last said something of it; the last word counts
 * @param seen what it did when it was last there; null if nobody has seen it
 */
public record PlannedEvent(
    KnownEvent event,
    Repetition repetition,
    int firstSlot,
    int lastSlot,
    boolean removed,
    long changedAtMillis,
    @Nullable SeenEffect seen) {
  private static final int SLOT_MAX = HashSlot.COUNT - 1;
  private static final int KIND_LENGTH_MAX = 100;
  private static final int FACTOR_MAX = 1_000;

  public PlannedEvent {
    if (firstSlot < 0 || lastSlot > SLOT_MAX || firstSlot > lastSlot) {
      throw new IllegalArgumentException(
          "invalid slot range %d to %d: must be ascending and within 0 to %d"
              .formatted(firstSlot, lastSlot, SLOT_MAX));
    }
    if (event.isStrengthKnown() && !(event.factor() > 0 && event.factor() <= FACTOR_MAX)) {
      throw new IllegalArgumentException(
          "the factor must be above 0 and at most %,d, not %s"
              .formatted(FACTOR_MAX, event.factor()));
    }
    if (event.kind().isBlank() || event.kind().length() > KIND_LENGTH_MAX) {
      throw new IllegalArgumentException(
          "the name must have 1 to " + KIND_LENGTH_MAX + " characters");
    }
    if (!repetition.leavesTimeFor(Duration.ofMillis(event.toMillis() - event.fromMillis()))) {
      throw new IllegalArgumentException("the event is too long for its repeat interval");
    }
  }

  /** One that comes once, and that nobody has seen. */
  public PlannedEvent(
      KnownEvent event, int firstSlot, int lastSlot, boolean removed, long changedAtMillis) {
    this(event, Repetition.NONE, firstSlot, lastSlot, removed, changedAtMillis, null);
  }

  /** The same, taken back. */
  PlannedEvent takenBack(long nowMillis) {
    return new PlannedEvent(event, repetition, firstSlot, lastSlot, true, nowMillis, seen);
  }

  /** The same with what it did. */
  PlannedEvent withSeen(@Nullable SeenEffect effect) {
    return new PlannedEvent(
        event, repetition, firstSlot, lastSlot, removed, changedAtMillis, effect);
  }

  /** Whether it will not come again. */
  boolean isOver(long nowMillis) {
    return repetition == Repetition.NONE && event.toMillis() <= nowMillis;
  }

  /** Each time that it comes between two moments; one that comes once, whenever that is. */
  List<KnownEvent> between(long fromMillis, long untilMillis) {
    return repetition.beginnings(event.fromMillis(), fromMillis, untilMillis).stream()
        .map(event::at)
        .toList();
  }
}
