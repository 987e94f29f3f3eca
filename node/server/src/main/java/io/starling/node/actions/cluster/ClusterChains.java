package io.starling.node.actions.cluster;

import io.starling.gossip.agreement.Configuration;
import io.starling.node.admin.ChainsReport;
import io.starling.node.admin.ChainsReport.CommandChain;
import io.starling.node.admin.ChainsReport.SegmentChain;
import io.starling.node.chains.ChainSummary;
import io.starling.node.chains.Transition;
import io.starling.node.control.placement.KnownConfigurations;
import io.starling.node.rpc.PeerAction;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The query chains and related segments that the clients of all nodes produce. */
final class ClusterChains {
  private static final int ROWS_MAX = 200;

  private final Supplier<List<ChainSummary>> loops;
  private final KnownConfigurations configurations;

  ClusterChains(Supplier<List<ChainSummary>> loops, KnownConfigurations configurations) {
    this.loops = loops;
    this.configurations = configurations;
  }

  ChainsReport localPart() {
    return report(loops.get());
  }

  CompletableFuture<Snapshot> build(ClusterCalls calls) {
    return calls
        .gather(calls.nodes(), PeerAction.CHAINS, Map.of(), ChainsReport.class)
        .thenApply(replies -> Snapshot.of(merge(replies.parts().values()), replies.missing()));
  }

  ChainsReport merge(Collection<ChainsReport> parts) {
    return report(parts.stream().map(ClusterChains::summary).toList());
  }

  private static ChainSummary summary(ChainsReport part) {
    return new ChainSummary(
        part.commands().stream()
            .map(row ->
                Transition.ofShares(
                    row.first(), row.second(), row.perSecond(), row.share(), row.chance()))
            .toList(),
        part.segments().stream()
            .map(row ->
                Transition.ofShares(
                    row.first(), row.second(), row.perSecond(), row.share(), row.chance()))
            .toList());
  }

  private ChainsReport report(List<ChainSummary> parts) {
    var commands =
        Transition.merge(parts.stream().flatMap(part -> part.commands().stream()), ROWS_MAX);
    var segments =
        Transition.merge(parts.stream().flatMap(part -> part.segments().stream()), ROWS_MAX);
    return new ChainsReport(
        commands.stream().map(ClusterChains::commandRow).toList(),
        segments.stream().map(this::segmentRow).toList());
  }

  private static CommandChain commandRow(Transition<String> seen) {
    return new CommandChain(
        seen.first(), seen.second(), Rates.rounded(seen.perSecond()), seen.share(), seen.chance());
  }

  private SegmentChain segmentRow(Transition<Integer> seen) {
    return new SegmentChain(
        seen.first(),
        seen.second(),
        Rates.rounded(seen.perSecond()),
        seen.share(),
        seen.chance(),
        primaryOf(seen.first()),
        primaryOf(seen.second()));
  }

  private @Nullable String primaryOf(int segment) {
    Configuration known = configurations.of(segment);
    return known == null ? null : known.primary().toHex();
  }
}
