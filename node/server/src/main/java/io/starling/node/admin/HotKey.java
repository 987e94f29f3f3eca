package io.starling.node.admin;

import io.starling.node.admin.HotKeysReport.HotKeyReport;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A key's rates over the whole cluster. Several nodes report a key if backups serve its reads, or
 * if its segment has just moved.
 *
 * @param total the sum of the nodes' rates, with the share that the busiest node reports
 * @param nodes the ids of the nodes that report it, busiest first
 */
public record HotKey(HotKeyReport total, List<String> nodes) {
  /** Sampled rates vary by up to this factor by chance. */
  private static final double NOISE_FACTOR = 1.5;

  private record Sample(String node, HotKeyReport key) {}

  /** Each key once, most requested first. */
  public static List<HotKey> merge(Collection<HotKeysReport> reports) {
    Map<String, List<Sample>> samples = new TreeMap<>();
    for (HotKeysReport report : reports) {
      for (HotKeyReport key : report.keys()) {
        samples
            .computeIfAbsent(key.segment() + " " + key.key(), name -> new ArrayList<>())
            .add(new Sample(report.node(), key));
      }
    }
    return samples.values().stream()
        .map(HotKey::sum)
        .sorted(Comparator.comparingDouble(HotKey::perSecond).reversed())
        .toList();
  }

  private static HotKey sum(List<Sample> samples) {
    samples.sort(Comparator.comparingDouble((Sample sample) -> rate(sample.key())).reversed());
    return new HotKey(
        samples.stream().map(Sample::key).reduce(HotKey::add).orElseThrow(),
        samples.stream().map(Sample::node).distinct().toList());
  }

  private static HotKeyReport add(HotKeyReport busier, HotKeyReport other) {
    return new HotKeyReport(
        busier.key(),
        busier.segment(),
        busier.readsPerSecond() + other.readsPerSecond(),
        busier.writesPerSecond() + other.writesPerSecond(),
        busier.usualPerSecond() + other.usualPerSecond(),
        busier.share());
  }

  private static double rate(HotKeyReport key) {
    return key.readsPerSecond() + key.writesPerSecond();
  }

  /** Reads and writes. */
  public double perSecond() {
    return rate(total);
  }

  /** Compared with the last five minutes. */
  public boolean isRising() {
    return perSecond() > NOISE_FACTOR * total.usualPerSecond();
  }

  public boolean isFalling() {
    return perSecond() * NOISE_FACTOR < total.usualPerSecond();
  }
}
