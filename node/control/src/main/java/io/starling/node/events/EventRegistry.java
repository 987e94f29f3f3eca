package io.starling.node.events;

import io.starling.forecast.calendar.KnownEvent;
import io.starling.forecast.calendar.SeenEffect;
import io.starling.node.events.EventTarget.Slots;
import io.starling.node.load.RequestRate;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The planned events known to this node. Registries converge when merged in any order.
 *
 * <p>Slot events and {@linkplain PlannedEvent#isExtended extended} events have separate limits and
 * digests, so that the slot events also converge with nodes that know no others.
 */
public final class EventRegistry {
  /** The limit for slot events, and for extended events. */
  public static final int EVENTS_MAX = 256;

  /** What happened a year ago says what this year's will do. */
  private static final Duration KEPT = Duration.ofDays(400);

  /** The last word counts; of two words of the same moment, all nodes must choose the same. */
  private static final Comparator<PlannedEvent> WORDS =
      Comparator.comparingLong(PlannedEvent::changedAtMillis)
          .thenComparing(PlannedEvent::removed)
          .thenComparingLong(planned -> planned.event().toMillis())
          .thenComparingDouble(planned -> planned.event().factor())
          .thenComparing(PlannedEvent::repetition)
          .thenComparingInt(planned -> planned.slots().first())
          .thenComparingInt(planned -> planned.slots().last())
          .thenComparingDouble(planned -> planned.rate().reads())
          .thenComparingDouble(planned -> planned.rate().writes());

  /** Of what nodes have seen, the latest counts, and of one event what was worst. */
  private static final Comparator<SeenEffect> SIGHTS =
      Comparator.comparingLong(SeenEffect::untilMillis).thenComparingDouble(SeenEffect::factor);

  /** For so long before now and from now, events that come again are told one by one. */
  private static final long REPORTED_MILLIS = Duration.ofDays(56).toMillis();

  private final TreeMap<Name, PlannedEvent> events = new TreeMap<>();

  /** Events that share a learned factor. All slot ranges count as one target. */
  private record Series(String kind, String target) {
    static final Comparator<Series> ORDER =
        Comparator.comparing(Series::kind).thenComparing(Series::target);

    static Series of(PlannedEvent planned) {
      return new Series(planned.event().kind(), planned.target().identity());
    }
  }

  private record Name(long fromMillis, String kind, String target) implements Comparable<Name> {
    private static final Comparator<Name> ORDER =
        Comparator.comparingLong(Name::fromMillis)
            .thenComparing(Name::kind)
            .thenComparing(Name::target);

    static Name of(PlannedEvent planned) {
      return new Name(
          planned.event().fromMillis(), planned.event().kind(), planned.target().identity());
    }

    @Override
    public int compareTo(Name other) {
      return ORDER.compare(this, other);
    }
  }

  /**
   * Takes what somebody knows; whether anything in it was new. Of too many events those go first
   * that were taken back, then those that are over, and the earlier ones before others.
   *
   * @param nowMillis what ended long before is forgotten
   */
  public boolean merge(Collection<PlannedEvent> told, long nowMillis) {
    events.values().removeIf(each -> isOld(each, nowMillis));
    List<PlannedEvent> before = all();
    for (PlannedEvent each : told) {
      if (!isOld(each, nowMillis)) {
        events.merge(Name.of(each), each, EventRegistry::joined);
      }
    }
    trim(/* extended= */ false, nowMillis);
    trim(/* extended= */ true, nowMillis);
    return !before.equals(all());
  }

  /**
   * Takes the events of a backup, and announces again those that were removed since. Returns those
   * for which there is no room.
   */
  public List<PlannedEvent> restore(Collection<PlannedEvent> saved, long nowMillis) {
    List<PlannedEvent> refused = new ArrayList<>();
    for (PlannedEvent each : saved) {
      PlannedEvent known = events.get(Name.of(each));
      boolean absent = known == null || known.removed();
      if (absent && !each.isOver(nowMillis) && isFull(nowMillis)) {
        refused.add(each);
      } else {
        long changedAtMillis =
            known != null && known.removed()
                ? Math.max(nowMillis, known.changedAtMillis() + 1)
                : each.changedAtMillis();
        boolean _ =
            merge(
                List.of(
                    new PlannedEvent(
                        each.event(),
                        each.repetition(),
                        each.target(),
                        false,
                        changedAtMillis,
                        each.seen(),
                        each.rate())),
                nowMillis);
      }
    }
    return refused;
  }

  private void trim(boolean extended, long nowMillis) {
    List<PlannedEvent> kept = events(extended);
    kept.stream()
        .sorted(
            Comparator.comparing((PlannedEvent each) -> !each.removed())
                .thenComparing(each -> !each.isOver(nowMillis))
                .thenComparing(Name::of))
        .limit(Math.max(0, kept.size() - EVENTS_MAX))
        .forEach(each -> events.remove(Name.of(each)));
  }

  private List<PlannedEvent> events(boolean extended) {
    return events.values().stream().filter(each -> each.isExtended() == extended).toList();
  }

  private static PlannedEvent joined(PlannedEvent one, PlannedEvent other) {
    PlannedEvent word = WORDS.compare(one, other) >= 0 ? one : other;
    return word.withSeen(latest(one.seen(), other.seen()));
  }

  private static @Nullable SeenEffect latest(@Nullable SeenEffect one, @Nullable SeenEffect other) {
    if (one == null || other == null) {
      return one == null ? other : one;
    }
    return SIGHTS.compare(one, other) >= 0 ? one : other;
  }

  private static boolean isOld(PlannedEvent planned, long nowMillis) {
    long sinceMillis = planned.removed() ? planned.changedAtMillis() : planned.event().toMillis();
    return (planned.removed() || planned.isOver(nowMillis))
        && nowMillis - sinceMillis > KEPT.toMillis();
  }

  /** Whether so many are to come that there is no room for another one. */
  public boolean isFull(long nowMillis) {
    return events.values().stream()
            .filter(each -> !each.removed() && !each.isOver(nowMillis))
            .count()
        >= EVENTS_MAX;
  }

  /** All that is known, what was taken back included, in the order of time. */
  public List<PlannedEvent> all() {
    return List.copyOf(events.values());
  }

  /** The events that change the load of some of these slots, with what is remembered of them. */
  public List<KnownEvent> of(int firstSlot, int lastSlot, long nowMillis) {
    return of(
        target -> target instanceof Slots slots && slots.overlaps(firstSlot, lastSlot), nowMillis);
  }

  /** The occurrences of the events with a matching target, with their learned factors. */
  public List<KnownEvent> of(Predicate<EventTarget> matches, long nowMillis) {
    Map<Series, SeenEffect> seen = seenEffects();
    return events.values().stream()
        .filter(each -> !each.removed())
        .filter(each -> matches.test(each.target()))
        .flatMap(each -> {
          SeenEffect effect = seen.get(Series.of(each));
          return each.between(nowMillis - REPORTED_MILLIS, nowMillis + REPORTED_MILLIS).stream()
              .map(event -> effect == null ? event : event.remembering(effect.factor()));
        })
        .toList();
  }

  private Map<Series, SeenEffect> seenEffects() {
    TreeMap<Series, SeenEffect> seen = new TreeMap<>(Series.ORDER);
    for (PlannedEvent each : events.values()) {
      SeenEffect effect = each.seen();
      if (effect != null) {
        seen.merge(Series.of(each), effect, BinaryOperator.maxBy(SIGHTS));
      }
    }
    return seen;
  }

  /** An event's declared or learned factor; empty if it has neither. */
  public OptionalDouble factorOf(PlannedEvent planned) {
    if (planned.event().isStrengthKnown()) {
      return OptionalDouble.of(planned.event().factor());
    }
    SeenEffect seen = seenEffects().get(Series.of(planned));
    return seen == null ? OptionalDouble.empty() : OptionalDouble.of(seen.factor());
  }

  /** What the slot events that cover a moment do. An unknown factor counts as 1. */
  public List<SlotChange> changesAt(long millis) {
    return events.values().stream()
        .filter(each -> !each.removed() && !each.isExtended() && each.covers(millis))
        .map(each -> new SlotChange(each.slots(), factorOf(each).orElse(1), each.rate()))
        .toList();
  }

  /** The part of the announced rates that falls on an inclusive range of slots. */
  public RateSchedule rates(int firstSlot, int lastSlot, long nowMillis) {
    List<RateSchedule.Period> periods = new ArrayList<>();
    for (PlannedEvent each : events.values()) {
      RequestRate rate = each.rate().times(each.slots().shareIn(firstSlot, lastSlot));
      if (!each.removed() && !rate.isNone()) {
        for (KnownEvent time :
            each.between(nowMillis - REPORTED_MILLIS, nowMillis + REPORTED_MILLIS)) {
          periods.add(
              new RateSchedule.Period(
                  time.fromMillis(), time.toMillis(), rate.reads(), rate.writes()));
        }
      }
    }
    return new RateSchedule(periods);
  }

  /** The maintenance windows that overlap a period, by start time. */
  public List<MaintenanceWindow> maintenance(long fromMillis, long untilMillis) {
    return events.values().stream()
        .flatMap(each -> each.windows(fromMillis, untilMillis).stream())
        .sorted(Comparator.comparingLong(MaintenanceWindow::fromMillis))
        .toList();
  }

  /**
   * Remembers what slot events of a kind did, for when no load tells of it any more; whether that
   * was new. What was seen of the same ones before stays.
   */
  public boolean noteSeen(String kind, SeenEffect effect) {
    return noteSeen(kind, Slots.ALL, effect);
  }

  /** The same for the events of one target. */
  public boolean noteSeen(String kind, EventTarget target, SeenEffect effect) {
    List<PlannedEvent> before = all();
    events.replaceAll((name, each) -> {
      SeenEffect known = each.seen();
      boolean isNew = known == null || known.untilMillis() < effect.untilMillis();
      boolean isMeant =
          name.kind().equals(kind)
              && name.target().equals(target.identity())
              && name.fromMillis() < effect.untilMillis()
              && !each.event().isStrengthKnown();
      return isMeant && isNew ? each.withSeen(effect) : each;
    });
    return !before.equals(all());
  }

  /** Takes back the events of a kind that are not over yet; answers how many there were. */
  public int takeBack(String kind, long nowMillis) {
    List<PlannedEvent> meant =
        events.values().stream()
            .filter(each -> !each.removed() && each.event().kind().equals(kind))
            .filter(each -> !each.isOver(nowMillis))
            .toList();
    boolean _ =
        merge(
            meant.stream()
                .map(each -> each.takenBack(Math.max(nowMillis, each.changedAtMillis() + 1)))
                .toList(),
            nowMillis);
    return meant.size();
  }

  /** A checksum of the slot events. */
  public long digest() {
    return digest(events(/* extended= */ false));
  }

  /** A checksum of the extended events. */
  public long extendedDigest() {
    return digest(events(/* extended= */ true));
  }

  private static long digest(List<PlannedEvent> events) {
    CRC32C crc = new CRC32C();
    for (PlannedEvent each : events) {
      KnownEvent event = each.event();
      String text =
          "%s %d %d %x %d %d %b %d %s %s"
              .formatted(
                  event.kind(),
                  event.fromMillis(),
                  event.toMillis(),
                  Double.doubleToLongBits(event.factor()),
                  each.slots().first(),
                  each.slots().last(),
                  each.removed(),
                  each.changedAtMillis(),
                  each.repetition(),
                  each.seen());
      // Without a rate, the text is that of earlier releases.
      RequestRate rate = each.rate();
      String added = rate.isNone() ? "" : " " + rate.reads() + " " + rate.writes();
      crc.update((text + each.target().identity() + added).getBytes(StandardCharsets.UTF_8));
    }
    return crc.getValue();
  }
}
