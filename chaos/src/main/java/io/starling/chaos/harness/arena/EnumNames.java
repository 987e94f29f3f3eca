package io.starling.chaos.harness.arena;

import java.util.List;
import java.util.Locale;

/** Command-line names of enum constants: {@code POWER_LOSS} is {@code power-loss}. */
public final class EnumNames {
  private EnumNames() {}

  public static String of(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Finds a constant, or throws an {@link IllegalArgumentException} that lists the valid names. */
  public static <E extends Enum<E>> E parse(String kind, String name, List<E> values) {
    List<String> names = values.stream().map(EnumNames::of).toList();
    if (!names.contains(name)) {
      throw new IllegalArgumentException(
          "unknown %s \"%s\"; expected %s".formatted(kind, name, String.join(", ", names)));
    }
    return values.get(names.indexOf(name));
  }
}
