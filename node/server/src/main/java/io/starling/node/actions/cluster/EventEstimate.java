package io.starling.node.actions.cluster;

import io.starling.forecast.shed.NodeView;
import io.starling.forecast.shed.Policy;
import io.starling.forecast.shed.Resource;
import io.starling.forecast.shed.ResourceVector;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.PaceReport;
import io.starling.node.control.preparation.EventSegment;
import io.starling.node.control.preparation.EventSegment.Cores;
import io.starling.node.control.preparation.LoadProjection;
import io.starling.node.control.preparation.Preparation;
import io.starling.node.events.SlotChange;
import io.starling.node.load.LoadView;
import io.starling.node.load.RequestPrices;
import io.starling.storage.id.NodeId;
import io.starling.storage.id.SegmentLayout;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a node knows of the cluster when an event is added, as the input of a {@link Preparation}.
 *
 * @param reports of the live nodes
 * @param staying those of them that take segments; at least one
 * @param usableCpuShare of each node, without lasting overhead
 * @param now the events that are running
 * @param then those that run at the new event's start
 */
record EventEstimate(
    Policy policy,
    int replicas,
    SortedMap<NodeId, NodeReport> reports,
    Set<NodeId> staying,
    double usableCpuShare,
    List<SlotChange> now,
    List<SlotChange> then) {

  Preparation prepare(
      List<Configuration> configurations, SegmentLayout layout, Collection<SegmentCosts> parts) {
    LoadProjection projection = new LoadProjection(now, then, meanPrices(parts));
    List<EventSegment> changed = changedSegments(configurations, layout, parts, projection);
    List<NodeView<NodeId>> nodes =
        reports.entrySet().stream().map(each -> view(each.getKey(), each.getValue())).toList();
    return Preparation.of(
        new Preparation.Cluster(policy, replicas, nodes, PaceReport.fillRate(reports.values())),
        changed,
        rise(nodes, changed, projection));
  }

  /** Equal nodes measure different costs, and the answer should not depend on who is asked. */
  private static RequestPrices meanPrices(Collection<SegmentCosts> parts) {
    return new RequestPrices(
        parts.stream().mapToDouble(part -> part.prices().costFactor()).average().orElseThrow(),
        parts.stream()
            .mapToDouble(part -> part.prices().writeAmplification())
            .average()
            .orElseThrow());
  }

  /** A segment that no primary reports, since it has just moved, counts as idle and empty. */
  private List<EventSegment> changedSegments(
      List<Configuration> configurations,
      SegmentLayout layout,
      Collection<SegmentCosts> parts,
      LoadProjection projection) {
    Map<Integer, Long> bytes = new TreeMap<>();
    Map<Integer, Cores> cores = new TreeMap<>();
    for (SegmentCosts part : parts) {
      for (int i = 0; i < part.segments().size(); i++) {
        bytes.put(part.segments().get(i), part.bytes().get(i));
        cores.put(
            part.segments().get(i),
            new Cores(part.primaryMicros().get(i) / 1e6, part.backupMicros().get(i) / 1e6));
      }
    }
    Map<Integer, List<SegmentLayout.Range>> slots = new TreeMap<>();
    layout
        .ranges()
        .forEach(
            range -> slots.computeIfAbsent(range.segment(), _ -> new ArrayList<>()).add(range));
    List<EventSegment> changed = new ArrayList<>();
    for (Configuration known : configurations) {
      int segment = known.segment();
      Cores present = cores.getOrDefault(segment, Cores.NONE);
      Cores expected = projection.project(present, slots.getOrDefault(segment, List.of()));
      if (!expected.equals(present) && reports.containsKey(known.primary())) {
        List<NodeId> live = known.members().stream().filter(id -> reports.containsKey(id)).toList();
        changed.add(
            new EventSegment(
                segment,
                known.primary(),
                live,
                bytes.getOrDefault(segment, 0L),
                present,
                expected));
      }
    }
    return changed;
  }

  /** Network and disk I/O grow by the added rates, and by factors as much as the CPU load does. */
  private ResourceVector rise(
      List<NodeView<NodeId>> nodes, List<EventSegment> changed, LoadProjection projection) {
    double cores = changed.stream().mapToDouble(EventSegment::rise).sum();
    ResourceVector added =
        LoadView.vector(
            projection.prices().total(projection.addedRate(), Math.min(replicas, nodes.size())), 0);
    ResourceVector present = ResourceVector.sum(nodes.stream().map(NodeView::load).toList());
    double growth = present.cpu() > 0 ? Math.max(0, cores - added.cpu()) / present.cpu() : 0;
    return added.plus(present.times(growth)).with(Resource.CPU, cores);
  }

  private NodeView<NodeId> view(NodeId id, NodeReport report) {
    ResourceVector capacity = LoadView.vector(report.load().capacity(), 0);
    return new NodeView<>(
        id,
        report.endpoints().zone(),
        capacity.with(Resource.CPU, usableCpuShare * capacity.cpu()).with(Resource.MEMORY, 0),
        LoadView.vector(report.load().movable(), 0),
        report.reserve().freeBytes(),
        staying.contains(id),
        /* distrusted= */ false,
        0,
        0,
        0,
        0);
  }
}
