package io.starling.node.cli.forecast;

import io.starling.forecast.history.HistoryCodec;
import io.starling.forecast.history.LoadHistory;
import io.starling.forecast.history.Resolution;
import io.starling.forecast.history.Sample;
import io.starling.forecast.history.SegmentQuantity;
import io.starling.forecast.scaling.DemandHistory;
import io.starling.node.scaling.RequestRates;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * The load of segments by a log of single requests, in any order. Of those that are too old for
 * minutes the hour is noted. The first and the last minute are left out: nobody knows how much of
 * them is in the log.
 *
 * <p>A log says nothing of what reads and what writes: all counts as reads. It weighs a thousandth
 * of what a primary observes by itself, so that this wins wherever there is any.
 */
public final class LoggedLoad {
  private static final double WEIGHT = 0.001;

  private final long endMillis;
  private final TreeMap<Integer, Counts> segments = new TreeMap<>();
  private final List<RequestTotals> totals;
  private long firstMillis = Long.MAX_VALUE;
  private long lastMillis = Long.MIN_VALUE;

  /** Requests of one segment. */
  private static final class Counts {
    private final double[] ofMinutes = new double[Resolution.MINUTE.cells()];
    private final double[] ofHours = new double[Resolution.HOUR.cells()];
  }

  /**
   * @param endMillis now: what is later, or too long ago, is not counted
   */
  public LoggedLoad(long endMillis) {
    this.endMillis = endMillis;
    this.totals =
        DemandHistory.GRIDS.stream().map(grid -> new RequestTotals(grid, endMillis)).toList();
  }

  /** Counts some requests; answers whether their time is one that is remembered. */
  public boolean add(int segment, long atMillis, double count) {
    totals.forEach(total -> total.add(atMillis, atMillis + 1, count));
    return addToSegment(segment, atMillis, count);
  }

  private boolean addToSegment(int segment, long atMillis, double count) {
    int hoursAgo = ago(Resolution.HOUR, atMillis);
    if (atMillis > endMillis || hoursAgo >= Resolution.HOUR.cells()) {
      return false;
    }
    Counts counts = segments.computeIfAbsent(segment, _ -> new Counts());
    counts.ofHours[hoursAgo] += count;
    int minutesAgo = ago(Resolution.MINUTE, atMillis);
    if (minutesAgo < Resolution.MINUTE.cells()) {
      counts.ofMinutes[minutesAgo] += count;
    }
    firstMillis = Math.min(firstMillis, atMillis);
    lastMillis = Math.max(lastMillis, atMillis);
    return true;
  }

  /** Counts a steady load over a span; answers whether any of it is remembered. */
  boolean addRate(int segment, long fromMillis, long untilMillis, double perMilli) {
    long oldest =
        Resolution.HOUR.startMillis(
            Resolution.HOUR.cellAt(endMillis) - Resolution.HOUR.cells() + 1);
    long end = Math.min(untilMillis, endMillis);
    totals.forEach(total -> total.add(fromMillis, end, perMilli));
    boolean counted = false;
    for (long at = Math.max(fromMillis, oldest); at < end; ) {
      long next = Math.min(end, Resolution.MINUTE.startMillis(Resolution.MINUTE.cellAt(at) + 1));
      counted |= addToSegment(segment, at, perMilli * (next - at));
      lastMillis = Math.max(lastMillis, next);
      at = next;
    }
    return counted;
  }

  /** Gives every segment the load of this one. Nothing may be added afterwards. */
  void share(int segment, int segmentCount) {
    totals.forEach(total -> total.multiply(segmentCount));
    Counts counts = segments.get(segment);
    for (int i = 0; counts != null && i < segmentCount; i++) {
      segments.put(i, counts);
    }
  }

  /** The request rates of all segments together, for the scaling advice. */
  List<RequestRates> totalRates() {
    return totals.stream().flatMap(total -> total.rates().stream()).toList();
  }

  /** Whether the log covers a whole minute; otherwise every history is empty. */
  public boolean hasWholeMinute() {
    return wholeFromMillis() < wholeUntilMillis();
  }

  private int ago(Resolution step, long atMillis) {
    long cells = step.cellAt(endMillis) - step.cellAt(atMillis);
    return (int) Math.min(Integer.MAX_VALUE, cells);
  }

  /** The segments that were asked something, in order. */
  public SortedSet<Integer> segments() {
    return Collections.unmodifiableSortedSet(segments.navigableKeySet());
  }

  /** When the first request that counts was made; later than {@link #lastMillis} if none was. */
  public long firstMillis() {
    return firstMillis;
  }

  /** When the last one was made. */
  public long lastMillis() {
    return lastMillis;
  }

  /** The history of a segment, as nodes tell each other. */
  public byte[] history(int segment) {
    Counts counts = Objects.requireNonNull(segments.get(segment));
    LoadHistory<SegmentQuantity> history = LoadHistory.ofSegment();
    long oldestMinute = Resolution.MINUTE.cellAt(endMillis) - Resolution.MINUTE.cells() + 1;
    long border = Resolution.MINUTE.startMillis(oldestMinute);
    long firstHour = Resolution.HOUR.cellAt(border) + 1;
    long oldestHour = Resolution.HOUR.cellAt(endMillis) - Resolution.HOUR.cells() + 1;
    fill(history, Resolution.HOUR, counts.ofHours, oldestHour, firstHour - 1);
    fill(
        history,
        Resolution.MINUTE,
        counts.ofMinutes,
        Resolution.MINUTE.cellAt(Resolution.HOUR.startMillis(firstHour)),
        Resolution.MINUTE.cellAt(endMillis));
    return HistoryCodec.encode(history, 0);
  }

  private long wholeFromMillis() {
    return Resolution.MINUTE.startMillis(Resolution.MINUTE.cellAt(firstMillis - 1) + 1);
  }

  private long wholeUntilMillis() {
    return Resolution.MINUTE.startMillis(Resolution.MINUTE.cellAt(lastMillis));
  }

  private void fill(
      LoadHistory<SegmentQuantity> history,
      Resolution step,
      double[] countsByAge,
      long firstCell,
      long lastCell) {
    Sample<SegmentQuantity> sample = new Sample<>();
    for (long cell = firstCell; cell <= lastCell; cell++) {
      long begin = Math.max(wholeFromMillis(), step.startMillis(cell));
      long end = Math.min(wholeUntilMillis(), step.startMillis(cell + 1));
      if (begin < end) {
        double count = countsByAge[ago(step, begin)];
        history.add(
            sample.of(WEIGHT * (end - begin) / 1e3).with(SegmentQuantity.READS, WEIGHT * count),
            end);
      }
    }
  }
}
