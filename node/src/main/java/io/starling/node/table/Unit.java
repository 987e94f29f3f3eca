package io.starling.node.table;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The suffix of a number, as dashboards format it.
 *
 * @param dimension what is measured; empty for a plain number
 * @param factor the size of this unit relative to others of its dimension
 * @param multiplier whether the factor abbreviates the number (K, Mil) rather than naming a unit
 */
record Unit(String symbol, String dimension, double factor, boolean multiplier) {
  static final Unit NONE = new Unit("", "", 1, true);

  private static final Map<String, Unit> KNOWN = known();

  /** The unit of a suffix without spaces; null if it is unknown. */
  static @Nullable Unit of(String suffix) {
    return KNOWN.get(suffix);
  }

  private static Map<String, Unit> known() {
    Map<String, Unit> units = new HashMap<>();
    Map<String, Double> multipliers =
        Map.of(
            "", 1.0, "k", 1e3, "K", 1e3, "M", 1e6, "Mil", 1e6, "G", 1e9, "B", 1e9, "Bil", 1e9, "T",
            1e12, "Tri", 1e12);
    for (String rate :
        List.of(
            "",
            "req/s",
            "ops/s",
            "rd/s",
            "wr/s",
            "io/s",
            "c/s",
            "p/s",
            "ops/m",
            "req/m",
            "c/m",
            "ops",
            "reqps",
            "rps",
            "qps",
            "iops",
            "req",
            "requests")) {
      multipliers.forEach((prefix, factor) ->
          units.put(prefix + rate, new Unit(prefix + rate, rate, factor, true)));
    }
    // A bare B is bytes: this replaces the billion above.
    Map<String, Double> sizes =
        Map.of(
            "", 1.0, "k", 1e3, "K", 1e3, "M", 1e6, "G", 1e9, "T", 1e12, "Ki", 0x1p10, "Mi", 0x1p20,
            "Gi", 0x1p30, "Ti", 0x1p40);
    for (String base : List.of("B", "B/s", "Bps", "b", "b/s", "bps", "Hz")) {
      sizes.forEach((prefix, factor) ->
          units.put(prefix + base, new Unit(prefix + base, base, factor, false)));
    }
    Map.of(
            "ns",
            1.0,
            "us μs",
            1e3,
            "ms",
            1e6,
            "s sec",
            1e9,
            "min mins",
            60e9,
            "h hour hours",
            3600e9,
            "day days",
            86400e9)
        .forEach((symbols, nanos) -> {
          for (String symbol : symbols.split(" ", -1)) {
            units.put(symbol, new Unit(symbol, "time", nanos, false));
          }
        });
    List.of("%", "°C", "°F")
        .forEach(symbol -> units.put(symbol, new Unit(symbol, symbol, 1, true)));
    return units;
  }
}
