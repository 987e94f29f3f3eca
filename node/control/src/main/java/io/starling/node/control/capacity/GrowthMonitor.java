package io.starling.node.control.capacity;

import io.starling.forecast.capacity.NodeSpace;
import io.starling.forecast.growth.SizeForecast;
import io.starling.forecast.growth.SizeHistory;
import io.starling.forecast.history.LoadHistory;
import io.starling.forecast.history.SegmentQuantity;
import io.starling.gossip.status.GrowthReport;
import io.starling.node.control.capacity.SpaceSample.Copy;
import io.starling.node.history.LoadHistoryStore;
import io.starling.node.quota.MemoryLimit;
import io.starling.node.replication.protocol.Now;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Forecasts the size of each local copy, and this node's memory and disk use.
 *
 * <p>The node's series is the sum of the histories of the copies that it holds now, so a move is
 * not growth. After a move or a restart, a copy's past comes from the segment's load history.
 */
public final class GrowthMonitor {
  /** Limits on the work between two samples. The other segments wait for their turn. */
  private static final int FITS_MAX = 128;

  private static final int RESTORES_MAX = 16;

  /**
   * A load history comes from other members, so it is looked for again after a copy has arrived.
   */
  private static final long[] RESTORE_AFTER_MILLIS = {2_000, 15_000, 60_000};

  /** A cache below this share of its limit is still filling. */
  private static final double WARM = 0.95;

  private final LoadHistoryStore stored;
  private final TreeMap<Integer, Tracked> segments = new TreeMap<>();

  /**
   * What the disk holds beyond the entries: other programs' files, the journal, allocated space.
   */
  private @Nullable SizeHistory otherFiles;

  private @Nullable Now start;
  private long nowMillis;
  private long refitMillis = Long.MIN_VALUE;
  private int fitsLeft;
  private SizeForecast memory = SizeForecast.constant(0);
  private SizeForecast disk = SizeForecast.constant(0);
  private volatile GrowthReport report = GrowthReport.NONE;

  private static final class Tracked {
    final long sinceMillis;
    SizeHistory history;
    SizeForecast forecast = SizeForecast.constant(0);
    long refitMillis = Long.MIN_VALUE;
    int restores;

    Tracked(long nowMillis, double bytes) {
      this.sinceMillis = nowMillis;
      this.history = new SizeHistory(nowMillis, bytes);
    }
  }

  public GrowthMonitor(LoadHistoryStore stored) {
    this.stored = stored;
  }

  /** Takes a sample, about once a second, and updates {@link #report}. */
  public void observe(SpaceSample sample, Now now) {
    if (start == null) {
      start = now;
    }
    // Aligned with the load history, but unaffected by steps of the wall clock.
    nowMillis = start.wallMillis() + (now.monotonicNanos() - start.monotonicNanos()) / 1_000_000;
    fitsLeft = FITS_MAX;
    track(sample);
    if (!sample.evictsExpiring()) { // Stored sizes include the keys that expire.
      restore();
    }
    double counted = sample.copies().stream().mapToDouble(sample::countedBytes).sum();
    double other = sample.diskUsedBytes() - counted - sample.reservedBytes();
    SizeHistory files = otherFiles == null ? new SizeHistory(nowMillis, other) : otherFiles;
    files.observe(nowMillis, other);
    otherFiles = files;
    if (nowMillis >= refitMillis) {
      refitMillis =
          (Math.floorDiv(nowMillis, SizeHistory.STEP_MILLIS) + 1) * SizeHistory.STEP_MILLIS;
      List<SizeHistory> parts = new ArrayList<>();
      segments.values().forEach(each -> parts.add(each.history));
      memory = SizeHistory.forecastTotal(parts);
      parts.add(files);
      disk = SizeHistory.forecastTotal(parts);
    }
    report =
        reportOf(
            sample, memory.withBytes(counted), disk.withBytes((double) sample.diskUsedBytes()));
  }

  /** The node's latest forecast. Thread-safe. */
  public GrowthReport report() {
    return report;
  }

  /** The segments that have a forecast, in order. */
  public List<Integer> segments() {
    return List.copyOf(segments.keySet());
  }

  /** The forecast of a local copy, fitted on demand; zero for an unknown segment. */
  public SizeForecast ofSegment(int segment) {
    Tracked tracked = segments.get(segment);
    if (tracked == null) {
      return SizeForecast.constant(0);
    }
    if (nowMillis >= tracked.refitMillis && fitsLeft > 0) {
      fitsLeft--;
      tracked.forecast = tracked.history.forecast();
      tracked.refitMillis = nowMillis + SizeHistory.STEP_MILLIS * (1 + segments.size() / FITS_MAX);
    }
    return tracked.forecast.withBytes(tracked.history.bytes());
  }

  /** Fits a segment now, for an operator; empty without a local copy. */
  public Optional<SizeForecast> fit(int segment) {
    return Optional.ofNullable(segments.get(segment)).map(tracked -> tracked.history.forecast());
  }

  private void track(SpaceSample sample) {
    TreeSet<Integer> held = new TreeSet<>();
    for (Copy copy : sample.copies()) {
      held.add(copy.segment());
      Tracked tracked = segments.get(copy.segment());
      if (tracked != null) {
        tracked.history.observe(
            nowMillis, copy.current() ? sample.countedBytes(copy) : tracked.history.bytes());
      } else if (copy.current()) {
        segments.put(copy.segment(), new Tracked(nowMillis, sample.countedBytes(copy)));
      }
    }
    if (segments.keySet().retainAll(held)) {
      refitMillis = nowMillis;
    }
  }

  private void restore() {
    int left = RESTORES_MAX;
    for (Map.Entry<Integer, Tracked> entry : segments.entrySet()) {
      Tracked tracked = entry.getValue();
      if (left == 0
          || tracked.restores == RESTORE_AFTER_MILLIS.length
          || nowMillis - tracked.sinceMillis < RESTORE_AFTER_MILLIS[tracked.restores]) {
        continue;
      }
      tracked.restores++;
      LoadHistory<SegmentQuantity> past = stored.ofSegment(entry.getKey());
      if (past != null) {
        left--;
        SizeHistory restored = SizeHistory.restore(past, nowMillis, tracked.history.bytes());
        if (restored.firstMillis() < tracked.history.firstMillis() - SizeHistory.STEP_MILLIS) {
          tracked.history = restored;
        }
      }
    }
  }

  private static GrowthReport reportOf(SpaceSample sample, SizeForecast memory, SizeForecast disk) {
    MemoryLimit limit = sample.memoryLimit();
    long diskLimit = diskLimit(sample, !memory.horizons().isEmpty());
    if (!limit.evicts()) {
      return new GrowthReport(
          GossipedGrowth.encode(memory, limit.bytes()), GossipedGrowth.encode(disk, diskLimit));
    }
    // A cache refuses nothing for memory, and its files stop growing once it evicts.
    double warmSeconds = memory.secondsUntil((double) limit.bytes(), 0);
    return new GrowthReport(
        GossipedGrowth.encode(memory.endingAfter(warmSeconds), 0),
        GossipedGrowth.encode(
            memory.bytes() < WARM * limit.bytes() ? disk.endingAfter(warmSeconds) : disk,
            diskLimit));
  }

  /**
   * A segment grows by being rewritten into a larger file, and refuses writes if that does not fit.
   * The allowance for it never takes all free space, since the next rewrite may be far off.
   */
  private static long diskLimit(SpaceSample sample, boolean dataGrows) {
    long largest = sample.copies().stream().mapToLong(Copy::bytes).max().orElse(0);
    double free = (double) sample.diskFreeBytes();
    double rewrite = dataGrows ? Math.min(NodeSpace.FILE_BYTES_PER_BYTE * largest, free / 2) : 0;
    return (long) (sample.diskUsedBytes() + free - rewrite);
  }
}
