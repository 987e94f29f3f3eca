package io.starling.node.control.learned;

import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.DoubleConsumer;
import java.util.function.DoubleSupplier;

/** A registry of named numbers that survive a restart. Every owner must also work without them. */
public final class LearnedValues {
  private record Value(double min, double max, DoubleSupplier getter, DoubleConsumer setter) {}

  private final TreeMap<String, Value> values = new TreeMap<>();

  /**
   * Registers a number. The setter is called before the first tick, if a value from {@code min} to
   * {@code max} was saved.
   *
   * @param name lower-case letters, digits, dots and hyphens; a new meaning needs a new name
   */
  public void register(
      String name, double min, double max, DoubleSupplier getter, DoubleConsumer setter) {
    if (!name.matches("[a-z0-9.-]+") || values.containsKey(name)) {
      throw new IllegalArgumentException("invalid or duplicate name of a learned value: " + name);
    }
    values.put(name, new Value(min, max, getter, setter));
  }

  /** The current values. */
  public SortedMap<String, Double> snapshot() {
    TreeMap<String, Double> snapshot = new TreeMap<>();
    values.forEach((name, value) -> snapshot.put(name, value.getter.getAsDouble()));
    return snapshot;
  }

  /** Applies saved values, skipping unknown names, and returns those that are out of range. */
  public SortedMap<String, Double> restore(SortedMap<String, Double> saved) {
    TreeMap<String, Double> rejected = new TreeMap<>();
    values.forEach((name, value) -> {
      Double number = saved.get(name);
      if (number == null) {
        return;
      }
      if (number >= value.min && number <= value.max) {
        value.setter.accept(number);
      } else {
        rejected.put(name, number);
      }
    });
    return rejected;
  }
}
