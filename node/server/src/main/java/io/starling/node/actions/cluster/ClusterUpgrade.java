package io.starling.node.actions.cluster;

import io.starling.gossip.agreement.Configuration;
import io.starling.node.actions.LocalUpgrade;
import io.starling.node.admin.AdminAction.Outcome;
import io.starling.node.admin.UpgradeReport;
import io.starling.node.controlloop.NodeParts;
import io.starling.node.rpc.PeerAction;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Finalizes an upgrade (docs/design/feature-levels.md). The operator's request raises only this
 * node. From then on every raised node drives the rest, so no crash can strand it.
 */
final class ClusterUpgrade {
  private static final int TARGET = FeatureLevel.LATEST;

  private final NodeParts parts;
  private final LocalUpgrade local;
  private final ClusterCalls calls;

  /** The level that each node has confirmed to be on its disk. */
  private final Map<NodeId, Integer> confirmed = new ConcurrentHashMap<>();

  private final Set<NodeId> asked = ConcurrentHashMap.newKeySet();

  ClusterUpgrade(LocalUpgrade local, ClusterCalls calls) {
    this.parts = local.parts();
    this.local = local;
    this.calls = calls;
  }

  /** Needs no secret, and so names no key. */
  Outcome status(Map<String, String> parameters) {
    return new Outcome.Done(survey(/* finalizing= */ false).toJson());
  }

  /** Takes the next step; the caller repeats it until the report is complete. */
  Outcome advance(Map<String, String> parameters) {
    if (!"true".equals(parameters.get("confirm"))) {
      return new Outcome.Refused("finalizing is permanent and needs \"confirm\": true");
    }
    UpgradeReport report = survey(/* finalizing= */ true);
    if (!report.begun() && !report.obstacles().isEmpty()) {
      return new Outcome.Refused(String.join("\n", report.obstacles()));
    }
    if (!report.begun() && report.segmentsChecked() == report.segments()) {
      var _ = local.raise(levelParameter(TARGET));
      report = survey(/* finalizing= */ true);
    }
    return new Outcome.Done(report.toJson());
  }

  private UpgradeReport survey(boolean finalizing) {
    SortedSet<NodeId> nodes = local.requiredNodes();
    SortedMap<NodeId, LocalUpgrade.Part> answers =
        calls
            .gather(
                nodes,
                PeerAction.LEVELS,
                finalizing ? Map.of(LocalUpgrade.NAME_KEY, "true") : Map.of(),
                LocalUpgrade.Part.class)
            .orTimeout(PeerAction.LEVELS.timeout().toMillis(), TimeUnit.MILLISECONDS)
            .join()
            .parts();
    List<Integer> switched =
        parts.configurations().all().stream()
            .filter(known -> known.featureLevel() >= TARGET)
            .map(Configuration::segment)
            .toList();
    Set<Integer> checked = new TreeSet<>(switched);
    List<String> obstacles = new ArrayList<>();
    for (LocalUpgrade.Part part : answers.values()) {
      part.nodes().forEach(id -> nodes.add(NodeId.parse(id)));
      checked.addAll(part.clean());
      for (String key : part.reserved()) {
        obstacles.add(
            key
                + " starts with a reserved prefix: store its value under another name and delete it");
      }
    }
    List<UpgradeReport.NodeLevels> levels = new ArrayList<>();
    for (NodeId node : nodes) {
      UpgradeReport.NodeLevels known = levelsOf(node, answers.get(node));
      levels.add(known);
      if (known.level() == 0) {
        obstacles.add(
            "node " + node + " does not answer: start it, or replace it with `starling forget`");
      } else if (known.supported() < TARGET) {
        obstacles.add(
            "node " + node + " supports only feature level " + known.supported() + ": upgrade it");
      }
    }
    int segments = parts.configurations().segmentCount();
    return new UpgradeReport(
        parts.configurations().featureLevel(),
        TARGET,
        segments,
        switched.size(),
        checked.size(),
        levels,
        switched.size() == segments ? List.of() : obstacles);
  }

  /** A release with only level 1 does not answer the survey, but its handshake tells. */
  private UpgradeReport.NodeLevels levelsOf(NodeId node, LocalUpgrade.@Nullable Part answer) {
    if (answer != null) {
      return new UpgradeReport.NodeLevels(node.toHex(), answer.level(), answer.supported());
    }
    int supported = parts.transport().levelSupportedBy(node).orElse(0);
    return new UpgradeReport.NodeLevels(
        node.toHex(), supported == FeatureLevel.STRINGS ? supported : 0, supported);
  }

  /**
   * Adopts the level of the cluster, or spreads this node's. Called periodically; does not block.
   */
  void tick() {
    int own = parts.disk().level().current();
    int seen =
        own == TARGET
            ? own
            : parts.configurations().all().stream()
                .mapToInt(Configuration::featureLevel)
                .reduce(parts.transport().levelOfPeers(), Math::max);
    if (seen > own) {
      ask(parts.disk().nodeId(), seen);
    } else if (parts.configurations().featureLevel() < own) {
      spread(own);
    }
  }

  /** Segments wait for all nodes: an old binary would drop the level from a configuration. */
  private void spread(int level) {
    List<NodeId> awaited =
        local.requiredNodes().stream()
            .filter(node -> confirmed.getOrDefault(node, 0) < level)
            .toList();
    awaited.forEach(node -> ask(node, level));
    if (awaited.isEmpty()
        && parts.configurations().all().size() == parts.configurations().segmentCount()) {
      local.switchSegments(level);
    }
  }

  private void ask(NodeId node, int level) {
    if (asked.add(node)) {
      var _ =
          calls
              .call(node, PeerAction.RAISE_LEVEL, levelParameter(level))
              .thenAccept(result -> {
                if (result.isDone()) {
                  confirmed.put(node, level);
                }
                asked.remove(node);
              });
    }
  }

  private static Map<String, String> levelParameter(int level) {
    return Map.of(LocalUpgrade.LEVEL, Integer.toString(level));
  }
}
