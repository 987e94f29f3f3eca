package io.starling.node.actions.cluster;

import io.starling.node.admin.ExpenseReport;
import io.starling.node.admin.HotKey;
import io.starling.node.admin.HotKeysReport;
import io.starling.node.admin.HotKeysReport.HotKeyReport;
import io.starling.node.rpc.PeerAction;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The most requested keys of the cluster, and those whose rate has grown most. */
final class ClusterHotKeys {
  private static final int KEYS_MAX = 50;

  /** The data of {@code /api/cluster/hotkeys}. */
  public record Report(
      List<HotKeyReport> hot, List<HotKeyReport> trending, ExpenseReport expensive) {}

  private ClusterHotKeys() {}

  static CompletableFuture<Snapshot> build(ClusterCalls calls) {
    return calls
        .gather(calls.nodes(), PeerAction.HOT_KEYS, Map.of(), HotKeysReport.class)
        .thenApply(replies -> Snapshot.of(merge(replies.parts().values()), replies.missing()));
  }

  static Report merge(Collection<HotKeysReport> parts) {
    List<HotKey> keys = HotKey.merge(parts);
    Comparator<HotKey> byGrowth =
        Comparator.comparingDouble(key -> key.perSecond() - key.total().usualPerSecond());
    return new Report(
        top(keys.stream()),
        top(keys.stream().filter(HotKey::isRising).sorted(byGrowth.reversed())),
        ExpenseReport.merge(parts));
  }

  private static List<HotKeyReport> top(Stream<HotKey> keys) {
    return keys.limit(KEYS_MAX).map(HotKey::total).toList();
  }
}
