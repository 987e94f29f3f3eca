package io.starling.node.dimensions;

import io.starling.forecast.history.HistoryCodec;
import io.starling.forecast.history.LoadHistory;
import io.starling.forecast.history.SegmentQuantity;
import io.starling.node.dimensions.StepCounts.Count;
import io.starling.node.keypattern.DimensionValue;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;

/**
 * The histories of a bounded number of values. Half of a dimension's places go to the busiest
 * values of the last day, which so keep their history while they are idle, and half to the busiest
 * of the last minute.
 */
public final class TrackedValues {
  /** For each dimension, besides its total and its pinned values. */
  public static final int VALUES_MAX = 64;

  private static final Pattern PRINTABLE = Pattern.compile("[!-~]{0,256}");

  private final List<String> dimensions;
  private final TreeMap<DimensionValue, ValueHistory> values = new TreeMap<>();

  /** A history in the form of {@link HistoryCodec}, for the file or for a peer. */
  public record Saved(String dimension, String value, byte[] history) {}

  TrackedValues(List<String> dimensions) {
    this.dimensions = dimensions;
    dimensions.forEach(name -> values.put(new DimensionValue(name, ""), new ValueHistory(0)));
  }

  void add(Collection<StepCounts> parts, long endMillis, boolean complete) {
    Map<DimensionValue, Rate> rates = new TreeMap<>();
    for (StepCounts part : parts) {
      for (Count count : part.values()) {
        rates.merge(
            count.key(),
            new Rate(part.perSecond(count.reads()), part.perSecond(count.writes()), part.seconds()),
            Rate::plus);
      }
    }
    values.forEach((value, history) ->
        history.add(rates.getOrDefault(value, Rate.UNKNOWN), endMillis, complete));
    // The step that selects a value is not recorded: among many rare values, some are always lucky.
    rates.entrySet().stream()
        .filter(each -> !values.containsKey(each.getKey()) && isValid(each.getKey()))
        .forEach(each -> values.put(each.getKey(), new ValueHistory(each.getValue().total() / 2)));
  }

  private boolean isValid(DimensionValue value) {
    return dimensions.contains(value.dimension()) && PRINTABLE.matcher(value.value()).matches();
  }

  /** Tracks the pinned values, and drops others beyond the limit. */
  void select(Collection<DimensionValue> pinned) {
    pinned.forEach(value -> values.computeIfAbsent(value, _ -> new ValueHistory(0)));
    for (String dimension : dimensions) {
      of(dimension).entrySet().stream()
          .filter(each -> !pinned.contains(each.getKey()))
          .sorted(highest(ValueHistory::daily).thenComparing(highest(ValueHistory::recent)))
          .skip(VALUES_MAX / 2)
          .sorted(highest(ValueHistory::recent))
          .skip(VALUES_MAX / 2)
          .map(Map.Entry::getKey)
          .toList()
          .forEach(values::remove);
    }
  }

  private static Comparator<Map.Entry<DimensionValue, ValueHistory>> highest(
      ToDoubleFunction<ValueHistory> rank) {
    return Map.Entry.comparingByValue(Comparator.comparingDouble(rank).reversed());
  }

  /** A dimension's values, without its total. */
  SortedMap<DimensionValue, ValueHistory> of(String dimension) {
    return values.subMap(new DimensionValue(dimension, "!"), new DimensionValue(dimension, "\177"));
  }

  ValueHistory total(String dimension) {
    return Objects.requireNonNull(values.get(new DimensionValue(dimension, "")));
  }

  Collection<DimensionValue> keys() {
    return values.keySet();
  }

  /** The live history of a value, if it is tracked. */
  public Optional<LoadHistory<SegmentQuantity>> history(DimensionValue value) {
    return Optional.ofNullable(values.get(value)).map(ValueHistory::history);
  }

  /** All histories. */
  public List<Saved> save() {
    return save(new DimensionValue("", ""), values.size());
  }

  /** One page of the histories, in the order of their values. */
  public List<Saved> save(DimensionValue after, int limit) {
    return values.tailMap(after, /* inclusive= */ false).entrySet().stream()
        .filter(each -> !each.getValue().history().isEmpty())
        .limit(limit)
        .map(each ->
            new Saved(
                each.getKey().dimension(),
                each.getKey().value(),
                HistoryCodec.encode(each.getValue().history(), 0)))
        .toList();
  }

  /**
   * Merges a saved history, unless its dimension is no longer configured.
   *
   * @throws IllegalArgumentException if it is malformed
   */
  public void restore(Saved saved, long nowMillis) {
    DimensionValue value = new DimensionValue(saved.dimension(), saved.value());
    if (isValid(value)) {
      values.computeIfAbsent(value, _ -> new ValueHistory(0)).merge(saved.history(), nowMillis);
    }
  }
}
