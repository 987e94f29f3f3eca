package io.starling.node.events;

import io.starling.forecast.calendar.KnownEvent;
import io.starling.forecast.calendar.SeenEffect;
import io.starling.node.events.EventTarget.Maintenance;
import io.starling.node.events.EventTarget.Slots;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Something that was announced, or taken back. An event is named by its kind, its beginning and the
 * {@linkplain EventTarget#identity identity} of its target.
 *
 * @param event what happens, and when for the first time
 * @param repetition how often it comes again
 * @param target what it applies to
 * @param removed whether it was taken back
 * @param changedAtMillis when an operator last said something of it; the last word counts
 * @param seen what it did when it was last there; null if nobody has seen it
 */
public record PlannedEvent(
    KnownEvent event,
    Repetition repetition,
    EventTarget target,
    boolean removed,
    long changedAtMillis,
    @Nullable SeenEffect seen) {

  private static final int KIND_LENGTH_MAX = 100;
  private static final int FACTOR_MAX = 1_000;

  public PlannedEvent {
    if (target instanceof Maintenance && event.isStrengthKnown()) {
      throw new IllegalArgumentException("a maintenance event has no load factor");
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

  /** An event for a range of slots. */
  public PlannedEvent(
      KnownEvent event,
      Repetition repetition,
      int firstSlot,
      int lastSlot,
      boolean removed,
      long changedAtMillis,
      @Nullable SeenEffect seen) {
    this(event, repetition, new Slots(firstSlot, lastSlot), removed, changedAtMillis, seen);
  }

  /** One that comes once, and that nobody has seen. */
  public PlannedEvent(
      KnownEvent event, int firstSlot, int lastSlot, boolean removed, long changedAtMillis) {
    this(event, Repetition.NONE, firstSlot, lastSlot, removed, changedAtMillis, null);
  }

  /** Whether its target is not a slot range. Older nodes never see such events. */
  public boolean isExtended() {
    return !(target instanceof Slots);
  }

  /** The slots that it may affect. */
  public Slots slots() {
    return target instanceof Slots slots ? slots : Slots.ALL;
  }

  /** The same, taken back. */
  PlannedEvent takenBack(long nowMillis) {
    return new PlannedEvent(event, repetition, target, true, nowMillis, seen);
  }

  /** The same with what it did. */
  PlannedEvent withSeen(@Nullable SeenEffect effect) {
    return new PlannedEvent(event, repetition, target, removed, changedAtMillis, effect);
  }

  /** Its maintenance windows that overlap a period; none if it is a load event or was removed. */
  public List<MaintenanceWindow> windows(long fromMillis, long untilMillis) {
    if (removed || !(target instanceof Maintenance maintenance)) {
      return List.of();
    }
    return between(fromMillis - (event.toMillis() - event.fromMillis()), untilMillis).stream()
        .map(
            each ->
                new MaintenanceWindow(
                    each.kind(), maintenance.node(), each.fromMillis(), each.toMillis()))
        .filter(window -> window.overlaps(fromMillis, untilMillis))
        .toList();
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
