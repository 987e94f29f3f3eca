package io.starling.forecast.risk;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * How bad every sign of a node is, each 0 to 1. To be {@link #worst} of two is commutative,
 * associative and idempotent, so it does not matter in which order, or how often, they are heard
 * of.
 */
public final class Severities {
  /** Of a node that nothing speaks against. */
  public static final Severities NONE = new Severities(new double[Sign.ALL.size()]);

  /** Less is what a busy day brings. */
  private static final double CLEAR = 0.25;

  private final double[] bySign;

  private Severities(double[] bySign) {
    this.bySign = bySign;
  }

  public static Severities of(NodeHealth health, PastFailures past) {
    double[] bySign = new double[Sign.ALL.size()];
    Arrays.setAll(bySign, i -> Sign.ALL.get(i).severity(health, past));
    return new Severities(bySign);
  }

  /** What {@link #values} told, perhaps of a program that knows fewer signs, or more. */
  public static Severities of(List<Float> values) {
    double[] bySign = new double[Sign.ALL.size()];
    for (int i = 0; i < Math.min(bySign.length, values.size()); i++) {
      bySign[i] = Math.clamp(values.get(i), 0.0, 1.0);
    }
    return new Severities(bySign);
  }

  /** The same for a node that its peers find much slower than the others. */
  public Severities slowerThanPeers() {
    double[] with = new double[bySign.length];
    Arrays.setAll(with, i -> Sign.ALL.get(i).name().equals(Sign.SLOWER_THAN_PEERS) ? 1 : bySign[i]);
    return new Severities(with);
  }

  /** All of them, in an order that does not change; none if nothing speaks against the node. */
  public List<Float> values() {
    return equals(NONE)
        ? List.of()
        : Arrays.stream(bySign).mapToObj(severity -> (float) severity).toList();
  }

  /** The worse of two for each sign. */
  public Severities worst(Severities other) {
    double[] worst = new double[bySign.length];
    Arrays.setAll(worst, i -> Math.max(bySign[i], other.bySign[i]));
    return new Severities(worst);
  }

  /** The milder of two for each sign. */
  Severities least(Severities other) {
    double[] least = new double[bySign.length];
    Arrays.setAll(least, i -> Math.min(bySign[i], other.bySign[i]));
    return new Severities(least);
  }

  /**
   * Whether something is clearly wrong with the node itself, now. What has become of it or of
   * others before is no reason to leave.
   */
  public boolean areSerious() {
    for (int i = 0; i < bySign.length; i++) {
      if (Sign.ALL.get(i).isDecisive() && bySign[i] >= CLEAR) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether the disk clearly fails.
   *
   * @param slowDisk whether it is the disk that makes the node slower than its peers
   */
  public boolean showFailingDisk(boolean slowDisk) {
    for (int i = 0; i < bySign.length; i++) {
      boolean ofDisk =
          switch (Sign.ALL.get(i).name()) {
            case Sign.DISK_LATENCY, Sign.DISK_ERRORS -> true;
            case Sign.SLOWER_THAN_PEERS -> slowDisk;
            default -> false;
          };
      if (ofDisk && bySign[i] >= CLEAR) {
        return true;
      }
    }
    return false;
  }

  /** Of the sign with this place among {@link Sign#ALL}. */
  double at(int sign) {
    return bySign[sign];
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Severities that && Arrays.equals(bySign, that.bySign);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(bySign);
  }

  /** The signs that there are, in words for people: {@code disk latency 0.40, memory 1.00}. */
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < bySign.length; i++) {
      if (bySign[i] > 0) {
        text.append(text.isEmpty() ? "" : ", ")
            .append(String.format(Locale.ROOT, "%s %.2f", Sign.ALL.get(i).name(), bySign[i]));
      }
    }
    return text.isEmpty() ? "no signs" : text.toString();
  }
}
