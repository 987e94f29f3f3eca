package io.starling.node.events;

import io.starling.forecast.calendar.KnownEvent;
import io.starling.forecast.calendar.SeenEffect;
import io.starling.node.events.EventTarget.Maintenance;
import io.starling.node.events.EventTarget.Slots;
import io.starling.node.load.RequestRate;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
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
 * @param rate what it adds, spread evenly over its slots; its factor does not multiply this
 */
public record PlannedEvent(
    KnownEvent event,
    Repetition repetition,
    EventTarget target,
    boolean removed,
    long changedAtMillis,
    @Nullable SeenEffect seen,
    RequestRate rate) {

  private static final int KIND_LENGTH_MAX = 100;
  private static final int FACTOR_MAX = 1_000;
  private static final int RATE_MAX = 1_000_000_000;
  private static final Duration INTERVAL_MAX = Duration.ofDays(367);

  public PlannedEvent {
    if (target instanceof Maintenance && event.isStrengthKnown()) {
      throw new IllegalArgumentException("a maintenance event has no load factor");
    }
    if (event.isStrengthKnown() && !(event.factor() > 0 && event.factor() <= FACTOR_MAX)) {
      throw new IllegalArgumentException(
          "the factor must be above 0 and at most %,d, not %s"
              .formatted(FACTOR_MAX, event.factor()));
    }
    checkRate(rate, target);
    if (event.kind().isBlank() || event.kind().length() > KIND_LENGTH_MAX) {
      throw new IllegalArgumentException(
          "the name must have 1 to " + KIND_LENGTH_MAX + " characters");
    }
    if (!repetition.leavesTimeFor(Duration.ofMillis(event.toMillis() - event.fromMillis()))) {
      throw new IllegalArgumentException("the event is too long for its repeat interval");
    }
  }

  /** An event that adds no rate. */
  public PlannedEvent(
      KnownEvent event,
      Repetition repetition,
      EventTarget target,
      boolean removed,
      long changedAtMillis,
      @Nullable SeenEffect seen) {
    this(event, repetition, target, removed, changedAtMillis, seen, RequestRate.NONE);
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

  /**
   * Checks that an event for a target may have a rate.
   *
   * @throws IllegalArgumentException if not
   */
  public static void checkRate(RequestRate rate, EventTarget target) {
    checkRange("reads", rate.reads());
    checkRange("writes", rate.writes());
    if (!rate.isNone() && !(target instanceof Slots)) {
      throw new IllegalArgumentException("only an event for hash slots can have reads and writes");
    }
  }

  private static void checkRange(String name, double perSecond) {
    if (!(perSecond >= 0 && perSecond <= RATE_MAX)) {
      throw new IllegalArgumentException(
          "%s a second must be from 0 to %,d, not %s".formatted(name, RATE_MAX, perSecond));
    }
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
    return new PlannedEvent(event, repetition, target, true, nowMillis, seen, rate);
  }

  /** The same with what it did. */
  PlannedEvent withSeen(@Nullable SeenEffect effect) {
    return new PlannedEvent(event, repetition, target, removed, changedAtMillis, effect, rate);
  }

  /** Its maintenance windows that overlap a period; none if it is a load event or was removed. */
  public List<MaintenanceWindow> windows(long fromMillis, long untilMillis) {
    if (removed || !(target instanceof Maintenance maintenance)) {
      return List.of();
    }
    return between(fromMillis - (event.toMillis() - event.fromMillis()), untilMillis).stream()
        .map(each ->
            new MaintenanceWindow(
                each.kind(), maintenance.node(), each.fromMillis(), each.toMillis()))
        .filter(window -> window.overlaps(fromMillis, untilMillis))
        .toList();
  }

  /** When it next begins after a moment; empty if it never does. */
  public OptionalLong nextStart(long afterMillis) {
    long from = Math.max(afterMillis + 1, event.fromMillis());
    return between(from, from + INTERVAL_MAX.toMillis()).stream()
        .mapToLong(KnownEvent::fromMillis)
        .filter(start -> start > afterMillis)
        .findFirst();
  }

  /** Whether it is going on at a moment. */
  public boolean covers(long millis) {
    return between(millis - (event.toMillis() - event.fromMillis()), millis + 1).stream()
        .anyMatch(each -> each.covers(millis));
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
