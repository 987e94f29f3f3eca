package io.starling.node.keypattern;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The {@code key-patterns} setting.
 *
 * @param patterns in the operator's order, which decides when several match
 */
public record KeyPatterns(List<KeyPattern> patterns) {
  public static final KeyPatterns NONE = new KeyPatterns(List.of());

  private static final int PATTERNS_MAX = 16;
  private static final int DIMENSIONS_MAX = 8;

  public KeyPatterns {
    patterns = List.copyOf(patterns);
    if (patterns.size() > PATTERNS_MAX || dimensionsOf(patterns).size() > DIMENSIONS_MAX) {
      throw new IllegalArgumentException(
          "give at most %s patterns with at most %s different placeholders"
              .formatted(PATTERNS_MAX, DIMENSIONS_MAX));
    }
  }

  /**
   * Reads patterns that are separated by commas or spaces.
   *
   * @throws IllegalArgumentException for an invalid pattern, or too many
   */
  public static KeyPatterns parse(String text) {
    return new KeyPatterns(
        Arrays.stream(text.split("[,\\s]+"))
            .filter(each -> !each.isEmpty())
            .distinct()
            .map(KeyPattern::parse)
            .toList());
  }

  /** The names of all placeholders, each once. */
  public List<String> dimensions() {
    return dimensionsOf(patterns);
  }

  private static List<String> dimensionsOf(List<KeyPattern> patterns) {
    return patterns.stream().flatMap(each -> each.dimensions().stream()).distinct().toList();
  }

  /**
   * Checks a name that a user gave.
   *
   * @throws IllegalArgumentException if no pattern has this placeholder
   */
  public void requireDimension(String name) {
    List<String> known = dimensions();
    if (!known.contains(name)) {
      throw new IllegalArgumentException(
          "unknown dimension; this node's key-patterns define "
              + (known.isEmpty() ? "none" : String.join(", ", known)));
    }
  }

  /** The first pattern that matches a key. */
  public Optional<KeyPattern> firstMatch(byte[] key) {
    for (KeyPattern pattern : patterns) {
      if (pattern.matches(key)) {
        return Optional.of(pattern);
      }
    }
    return Optional.empty();
  }

  /** A key's values: for each dimension, that of the first matching pattern that names it. */
  public List<DimensionValue> values(byte[] key) {
    List<DimensionValue> values = new ArrayList<>();
    for (KeyPattern pattern : patterns) {
      for (DimensionValue value : pattern.values(key)) {
        if (!hasDimension(values, value.dimension())) {
          values.add(value);
        }
      }
    }
    return values;
  }

  private static boolean hasDimension(List<DimensionValue> values, String dimension) {
    for (DimensionValue value : values) {
      if (value.dimension().equals(dimension)) {
        return true;
      }
    }
    return false;
  }

  /** The form that {@link #parse} reads. */
  @Override
  public String toString() {
    return patterns.stream().map(KeyPattern::toString).collect(Collectors.joining(","));
  }
}
