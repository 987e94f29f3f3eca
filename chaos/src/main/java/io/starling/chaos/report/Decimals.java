package io.starling.chaos.report;

import java.util.Locale;

/** Formats numbers for table cells, the same way in every locale. */
public final class Decimals {
  private Decimals() {}

  /** Rounds to a number of decimal places and adds thousands separators. */
  public static String fixed(double value, int places) {
    return String.format(Locale.ROOT, "%,." + places + "f", value);
  }
}
