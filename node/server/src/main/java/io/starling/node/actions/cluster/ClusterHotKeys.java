package io.starling.node.actions.cluster;

import io.starling.node.admin.HotKeysReport;
import io.starling.node.admin.HotKeysReport.HotKeyReport;
import io.starling.node.rpc.PeerAction;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** The most requested keys of the cluster, and those whose rate has grown most. */
final class ClusterHotKeys {
  private static final int KEYS_MAX = 50;

  /** Sampled rates vary by up to this factor by chance. */
  private static final double TRENDING_FACTOR = 1.5;

  /** The data of {@code /api/cluster/hotkeys}. */
  public record Report(List<HotKeyReport> hot, List<HotKeyReport> trending) {}

  private ClusterHotKeys() {}

  static CompletableFuture<Snapshot> build(ClusterCalls calls) {
    return calls
        .gather(calls.nodes(), PeerAction.HOT_KEYS, Map.of(), HotKeysReport.class)
        .thenApply(replies -> Snapshot.of(merge(replies.parts().values()), replies.missing()));
  }

  /** Several nodes report a key if backups serve its reads, or if its segment has just moved. */
  static Report merge(Collection<HotKeysReport> parts) {
    Map<String, HotKeyReport> keys = new TreeMap<>();
    for (HotKeysReport part : parts) {
      part.keys()
          .forEach(key -> keys.merge(key.segment() + " " + key.key(), key, ClusterHotKeys::sum));
    }
    return new Report(
        top(keys.values().stream(), ClusterHotKeys::rate),
        top(
            keys.values().stream()
                .filter(key -> rate(key) > TRENDING_FACTOR * key.usualPerSecond()),
            key -> rate(key) - key.usualPerSecond()));
  }

  private static List<HotKeyReport> top(
      Stream<HotKeyReport> keys, ToDoubleFunction<HotKeyReport> score) {
    return keys.sorted(Comparator.comparingDouble(score).reversed()).limit(KEYS_MAX).toList();
  }

  private static HotKeyReport sum(HotKeyReport one, HotKeyReport other) {
    return new HotKeyReport(
        one.key(),
        one.segment(),
        one.readsPerSecond() + other.readsPerSecond(),
        one.writesPerSecond() + other.writesPerSecond(),
        one.usualPerSecond() + other.usualPerSecond(),
        rate(one) >= rate(other) ? one.share() : other.share());
  }

  private static double rate(HotKeyReport key) {
    return key.readsPerSecond() + key.writesPerSecond();
  }
}
