package io.starling.node.table;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What the user says about a file. Whatever is null is detected.
 *
 * @param timeColumn a name, a number from 1, or "none"
 * @param zone of times that name none
 * @param warnings receives what was skipped or assumed, one line each
 */
public record TableHints(
    @Nullable String timeColumn,
    @Nullable DateOrder dateOrder,
    @Nullable DecimalMark decimal,
    ZoneId zone,
    Consumer<String> warnings) {
  /** The order of day, month and year in a numeric date. */
  public enum DateOrder {
    DMY,
    MDY,
    YMD
  }

  /** What stands before the fraction of a number. */
  public enum DecimalMark {
    POINT,
    COMMA
  }

  /** Detects everything; times are UTC. */
  public static TableHints none(Consumer<String> warnings) {
    return new TableHints(null, null, null, ZoneOffset.UTC, warnings);
  }
}
