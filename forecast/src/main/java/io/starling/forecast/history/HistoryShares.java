package io.starling.forecast.history;

import java.util.List;
import java.util.TreeMap;

/** Converts segment histories for a cluster that has another number of segments. */
public final class HistoryShares {
  private static final List<Resolution> SAVED = List.of(Resolution.MINUTE, Resolution.HOUR);

  /** For each resolution and cell: the observed seconds, and then each quantity per second. */
  private final List<TreeMap<Long, double[]>> rates = List.of(new TreeMap<>(), new TreeMap<>());

  /**
   * Adds the load of a segment. A cell counts as observed for as long as any segment observed it.
   *
   * @param encoded by {@link HistoryCodec}
   * @throws IllegalArgumentException if it is no history
   */
  public void add(byte[] encoded, long nowMillis) {
    add(encoded, 1, nowMillis);
  }

  /** The same for a fraction of its load. */
  public void add(byte[] encoded, double fraction, long nowMillis) {
    LoadHistory<SegmentQuantity> part = LoadHistory.ofSegment();
    long _ = HistoryCodec.merge(part, encoded, nowMillis);
    for (int i = 0; i < SAVED.size(); i++) {
      Ring ring = part.ring(SAVED.get(i));
      for (int age = ring.countSince(0) - 1; age >= 0; age--) {
        long cell = ring.last() - age;
        double seconds = ring.amount(0, cell);
        if (seconds > 0) {
          double[] total =
              rates.get(i).computeIfAbsent(cell, absent -> new double[ring.columnCount()]);
          total[0] = Math.max(total[0], seconds);
          for (int column = 1; column < total.length; column++) {
            total[column] += fraction * ring.amount(column, cell) / seconds;
          }
        }
      }
    }
  }

  /** One of so many equal shares of the sum, in the form of {@link HistoryCodec}. */
  public byte[] share(int shares) {
    LoadHistory<SegmentQuantity> share = LoadHistory.ofSegment();
    for (int i = 0; i < SAVED.size(); i++) {
      Ring ring = share.ring(SAVED.get(i));
      rates
          .get(i)
          .forEach((cell, total) -> {
            short[] packed = new short[total.length];
            packed[0] = PackedAmount.pack(total[0]);
            for (int column = 1; column < total.length; column++) {
              packed[column] = PackedAmount.pack(total[column] * total[0] / shares);
            }
            boolean _ = ring.merge(cell, packed);
          });
    }
    return HistoryCodec.encode(share, 0);
  }
}
