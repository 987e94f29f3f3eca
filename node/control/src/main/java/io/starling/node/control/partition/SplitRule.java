package io.starling.node.control.partition;

import io.starling.forecast.shed.Policy;
import io.starling.forecast.shed.SplitPrice;
import io.starling.node.load.SegmentLoad;
import io.starling.node.text.Quantity;
import io.starling.storage.id.HashSlot;
import io.starling.storage.id.SegmentLayout;
import io.starling.storage.id.proto.LayoutProto.SlotMove;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Judges the segments that this node leads: too much for one segment, cold, or neither. */
public final class SplitRule {
  /** A segment must be over a limit for this long, which also gives moves their turn. */
  static final Duration PATIENCE = Duration.ofSeconds(30);

  /** After a split, until the load of the last minute is that of the remaining keys. */
  static final Duration COOLDOWN = Duration.ofSeconds(30);

  /** Two such segments stay below a quarter of both limits. */
  private static final double COLD = 1.0 / 8;

  /** Of the load or size, what must leave, and what must stay. */
  public static final double SHARE_MIN = 0.2;

  private final PartitionSettings settings;
  private final KeyTraffic traffic;
  private final Map<Integer, Long> overSinceNanos = new TreeMap<>();
  private final Map<Integer, Long> coldSinceNanos = new TreeMap<>();

  /**
   * A segment at its primary.
   *
   * @param cores that it has needed throughout the last minute, as far as known
   * @param peakCores the most that it needs now, or is forecast to need
   * @param forecastCores the most at any horizon of the moves
   */
  public record Measured(
      int segment, long bytes, double cores, double peakCores, double forecastCores) {
    public static Measured of(SegmentLoad load, double forecastCores) {
      double ofMinute = load.ofMinute().here().cpu();
      double peak =
          load.ahead().stream()
              .mapToDouble(use -> use.here().cpu())
              .reduce(Math.max(ofMinute, forecastCores), Math::max);
      return new Measured(
          load.segment(),
          load.bytes(),
          Math.min(ofMinute, load.recent().here().cpu()),
          peak,
          forecastCores);
    }
  }

  /**
   * What the segments could move to.
   *
   * @param loopCores the capacity of the fastest event loop in the cluster
   * @param loops in the cluster
   */
  public record Room(double loopCores, int loops, Policy policy) {}

  /**
   * Of a segment that is over a limit.
   *
   * @param cut null if it is not to be split now
   * @param bySize whether the size of the cut has yet to be measured
   */
  public record Verdict(int segment, String reason, KeyTraffic.@Nullable Cut cut, boolean bySize) {}

  public SplitRule(PartitionSettings settings, KeyTraffic traffic) {
    this.settings = settings;
    this.traffic = traffic;
  }

  /** To be called every few seconds. */
  public List<Verdict> judge(SegmentLayout layout, List<Measured> own, Room room, long nowNanos) {
    double coresMax = settings.loadMax() * room.loopCores();
    List<Measured> over =
        own.stream()
            .filter(each ->
                each.bytes() > settings.bytesMax()
                    || Math.max(each.cores(), each.forecastCores()) > coresMax)
            .toList();
    track(overSinceNanos, over, nowNanos);
    track(
        coldSinceNanos,
        own.stream()
            .filter(each ->
                each.bytes() < COLD * settings.bytesMax() && each.peakCores() < COLD * coresMax)
            .toList(),
        nowNanos);
    for (SlotMove move : layout.state().getMovesList()) {
      for (int segment : List.of(move.getSource(), move.getTarget())) {
        overSinceNanos.replace(segment, nowNanos + COOLDOWN.toNanos());
        coldSinceNanos.remove(segment);
      }
    }
    return over.stream().map(each -> verdict(layout, each, room, nowNanos)).toList();
  }

  private static void track(Map<Integer, Long> since, List<Measured> segments, long nowNanos) {
    Set<Integer> numbers = new TreeSet<>();
    segments.forEach(each -> numbers.add(each.segment()));
    since.keySet().retainAll(numbers);
    numbers.forEach(segment -> since.putIfAbsent(segment, nowNanos));
  }

  private Verdict verdict(SegmentLayout layout, Measured segment, Room room, long nowNanos) {
    boolean bySize = segment.bytes() > settings.bytesMax();
    boolean ahead = segment.cores() <= settings.loadMax() * room.loopCores();
    double load = (ahead ? segment.forecastCores() : segment.cores()) / room.loopCores();
    KeyTraffic.Cut cut =
        bySize
            ? new KeyTraffic.Cut(KeyTraffic.upperHalf(layout, segment.segment()), 0.5)
            : traffic.cut(layout, segment.segment(), ahead);
    // The cost is that of the first 256 MiB, or the largest segments could never be split.
    double bytes = Math.min(256 << 20, cut.share() * segment.bytes());
    SplitPrice price =
        SplitPrice.of(room.policy(), bySize ? settings.loadMax() : load, cut.share(), bytes);
    String reason =
        bySize
            ? "It holds %s, above the limit of %s."
                .formatted(Quantity.bytes(segment.bytes()), Quantity.bytes(settings.bytesMax()))
            : String.format(
                Locale.ROOT,
                "It %s %.0f%% of the fastest event loop, above the limit of %.0f%%.",
                ahead ? "is forecast to need" : "needs",
                100 * load,
                100 * settings.loadMax());
    reason += String.format(Locale.ROOT, " Gain %.4f, cost %.4f.", price.gain(), price.cost());
    String objection = null;
    if (!settings.splits()) {
      objection = "auto-split is off";
    } else if (!bySize && room.loops() < 2) {
      objection = "the cluster has only one event loop";
    } else if (cut.slots().size() == 0 || Math.abs(cut.share() - 0.5) > 0.5 - SHARE_MIN) {
      objection = "most of it is one slot or in key groups";
    } else if (!price.paysOff(room.policy())) {
      objection = "the gain is too small";
    } else if (!staysOver(segment.segment(), nowNanos)) {
      objection = "it has not lasted long enough";
    }
    return objection == null
        ? new Verdict(segment.segment(), reason, cut, bySize)
        : new Verdict(segment.segment(), reason + " No split: " + objection + ".", null, bySize);
  }

  boolean staysOver(int segment, long nowNanos) {
    return nowNanos - overSinceNanos.getOrDefault(segment, nowNanos) >= PATIENCE.toNanos();
  }

  /** The segments that have been cold for long enough to merge. */
  public List<Integer> cold(long nowNanos) {
    return coldSinceNanos.entrySet().stream()
        .filter(each -> nowNanos - each.getValue() >= settings.mergeAfter().toNanos())
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Whether a segment was added by a split, and a merge would leave it empty. */
  public static boolean isMergeable(SegmentLayout layout, int segment) {
    return segment >= layout.founding().segmentCount()
        && layout.firstSlot(segment) >= 0
        && layout.state().getGroupsList().stream().noneMatch(group -> group.getHome() == segment);
  }

  /** A cold neighbour with a lower number. So two segments never choose each other. */
  public static OptionalInt partnerOf(SegmentLayout layout, int segment, Collection<Integer> cold) {
    return layout.rangesOf(segment).stream()
        .flatMapToInt(slots -> IntStream.of(slots.first() - 1, slots.end()))
        .filter(slot -> slot >= 0 && slot < HashSlot.COUNT)
        .map(layout::segmentOfSlot)
        .filter(other -> other < segment && cold.contains(other))
        .max();
  }
}
