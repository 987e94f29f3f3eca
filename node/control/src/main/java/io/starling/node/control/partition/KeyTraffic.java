package io.starling.node.control.partition;

import com.google.protobuf.ByteString;
import io.starling.node.sketch.Reservoir;
import io.starling.node.sketch.SampleDistance;
import io.starling.storage.id.HashSlot;
import io.starling.storage.id.SegmentLayout;
import io.starling.storage.id.proto.LayoutProto.KeyGroup;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Which slots and prefixes the commands of this node's segments use, from samples of their keys.
 */
public final class KeyTraffic {
  private static final int DECAY_SECONDS = 10;
  private static final float RECENT_DECAY = 0.75f;

  /** Halves in about a day, so that the slots of a daily peak still stand out before the next. */
  private static final float DAILY_DECAY = 0.99992f;

  private static final int LATEST_SECONDS = 5;
  private static final double SPREAD_KEY_SHARE_MAX = 0.02;

  /** By slot; then, for grouped keys, by home. */
  private final float[] recent = new float[HashSlot.COUNT + SegmentLayout.ELASTIC_SEGMENTS_MAX];

  private final float[] daily = new float[recent.length];
  private final Deque<List<Reservoir.Sample<byte[]>>> latest = new ArrayDeque<>();
  private final Map<ByteString, Long> usedAtSecond = new LinkedHashMap<>();

  private long second;

  /**
   * @param share of the segment's commands, 0 to 1
   */
  public record Cut(SegmentLayout.Range slots, double share) {}

  /** Takes the keys of one second, from each event loop. */
  public void observe(SegmentLayout layout, List<Reservoir.Sample<byte[]>> samples) {

    for (Reservoir.Sample<byte[]> sample : samples) {

      sample.items().forEach(key -> add(layout, key, sample.weight()));
    }
    latest.add(List.copyOf(samples));
    if (latest.size() > LATEST_SECONDS) {
      latest.remove();
    }
    if (++second % DECAY_SECONDS == 0) {
      for (int i = 0; i < recent.length; i++) {
        recent[i] *= RECENT_DECAY;
        daily[i] *= DAILY_DECAY;
      }
    }
  }

  private void add(SegmentLayout layout, byte[] key, int weight) {
    KeyGroup group = layout.groupOf(key);
    int index = group == null ? HashSlot.of(key) : HashSlot.COUNT + group.getHome();
    recent[index] += weight;
    daily[index] += weight;
    if (group != null) {
      usedAtSecond.replace(group.getPrefix(), second);
    }
  }

  public double commandsPerSecond(ByteString prefix) {
    return SampleDistance.MEAN * usesOfKeys(prefix).getSum() / LATEST_SECONDS;
  }

  /** Whether a prefix is in use, and none of its keys stands out as those of a queue do. */
  public boolean isSpread(ByteString prefix) {
    IntSummaryStatistics uses = usesOfKeys(prefix);
    return uses.getCount() > 0 && uses.getMax() <= SPREAD_KEY_SHARE_MAX * uses.getSum();
  }

  private IntSummaryStatistics usesOfKeys(ByteString prefix) {
    byte[] wanted = prefix.toByteArray();
    Map<ByteString, Integer> uses = new LinkedHashMap<>();
    for (Reservoir.Sample<byte[]> sample : latest.stream().flatMap(List::stream).toList()) {
      sample.items().stream()
          .filter(key -> HashSlot.hasPrefix(key, wanted))
          .forEach(key -> uses.merge(ByteString.copyFrom(key), sample.weight(), Integer::sum));
    }
    return uses.values().stream().mapToInt(Integer::intValue).summaryStatistics();
  }

  /**
   * Those of these groups that were unused for so long. The time starts when a group is first named
   * here.
   */
  public List<ByteString> unused(List<ByteString> groups, Duration time) {
    usedAtSecond.keySet().retainAll(groups);
    return groups.stream()
        .filter(prefix ->
            second - usedAtSecond.computeIfAbsent(prefix, first -> second) > time.toSeconds())
        .toList();
  }

  /**
   * The slots whose commands come closest to half of a segment's. Its busiest slot stays, unless a
   * group is busier.
   *
   * @param ofDay whether by the last days, and not the last minute
   */
  public Cut cut(SegmentLayout layout, int segment, boolean ofDay) {
    float[] weights = ofDay ? daily : recent;
    int[] slots = slotsOf(layout, segment);
    double grouped = weights[HashSlot.COUNT + segment];
    double ofSlots = Arrays.stream(slots).mapToDouble(slot -> weights[slot]).sum();
    if (ofSlots + grouped == 0) {
      return new Cut(upperHalf(layout, segment), slots.length > 1 ? 0.5 : 0);
    }
    int busiest =
        Arrays.stream(slots)
            .filter(slot -> weights[slot] > grouped)
            .reduce((one, other) -> weights[other] > weights[one] ? other : one)
            .orElse(-1);
    Cut best = new Cut(new SegmentLayout.Range(0, 0, segment), 0);
    double below = 0;
    for (int slot : slots) {
      Cut cut =
          slot <= busiest
              ? new Cut(
                  new SegmentLayout.Range(slots[0], slot, segment), below / (ofSlots + grouped))
              : new Cut(
                  new SegmentLayout.Range(slot, slots[slots.length - 1] + 1, segment),
                  (ofSlots - below) / (ofSlots + grouped));
      best = Math.abs(cut.share() - 0.5) < Math.abs(best.share() - 0.5) ? cut : best;
      below += weights[slot];
    }
    return best;
  }

  public static SegmentLayout.Range upperHalf(SegmentLayout layout, int segment) {
    int[] slots = slotsOf(layout, segment);
    return slots.length == 0
        ? new SegmentLayout.Range(0, 0, segment)
        : new SegmentLayout.Range(slots[slots.length / 2], slots[slots.length - 1] + 1, segment);
  }

  private static int[] slotsOf(SegmentLayout layout, int segment) {
    return layout.rangesOf(segment).stream()
        .flatMapToInt(range -> IntStream.range(range.first(), range.end()))
        .toArray();
  }
}
