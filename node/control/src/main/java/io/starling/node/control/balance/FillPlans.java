package io.starling.node.control.balance;

import io.starling.forecast.shed.Placement;
import io.starling.forecast.shed.Site;
import io.starling.forecast.shed.SpreadRule;
import io.starling.gossip.agreement.Configuration;
import io.starling.storage.id.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Counts segments, and computes the moves that fill underfilled nodes. A plan covers all segments
 * and is the same on every node with the same input, so the balancers of a simulation share one
 * instance and its cache. Thread-safe.
 */
public final class FillPlans {
  private static final int PLANS_MAX = 64;

  private final Map<Input, SortedMap<Integer, Placement<NodeId>>> plans = new LinkedHashMap<>();
  private final SegmentCounts counts = new SegmentCounts();
  private SortedMap<Integer, Configuration> counted = new TreeMap<>();
  private SortedMap<Integer, Configuration> planned = new TreeMap<>();
  private final SortedMap<Integer, Placement<NodeId>> present = new TreeMap<>();

  /**
   * @param rolesMax the nodes to fill, and how many primary roles each may have
   */
  record Input(
      int replicas,
      SortedMap<NodeId, Site> sites,
      List<NodeId> backupsOnly,
      SortedMap<NodeId, Integer> rolesMax) {}

  /** The counts of a snapshot. They are valid until any caller passes another. */
  @SuppressWarnings("ReferenceEquality") // An equal snapshot is merely counted again.
  synchronized SegmentCounts counts(SortedMap<Integer, Configuration> configurations) {
    if (counted != configurations) {
      counted = configurations;
      counts.update(configurations.values());
    }
    return counts;
  }

  /** The new placements by segment, in a map that the caller may modify. */
  synchronized SortedMap<Integer, Placement<NodeId>> steps(
      SortedMap<Integer, Configuration> configurations, Input input) {
    load(configurations);
    return new TreeMap<>(plans.computeIfAbsent(input, this::plan));
  }

  /** Whether every site has about its share of the copies. */
  synchronized boolean isEven(SortedMap<Integer, Configuration> configurations, Input input) {
    load(configurations);
    return new SpreadRule<>(input.replicas, NodeId::low).isEven(present, input.sites);
  }

  @SuppressWarnings("ReferenceEquality") // An equal snapshot is merely planned again.
  private void load(SortedMap<Integer, Configuration> configurations) {
    if (planned != configurations || plans.size() >= PLANS_MAX) {
      planned = configurations;
      plans.clear();
      present.clear();
      configurations.forEach((segment, known) ->
          present.put(segment, new Placement<>(known.primary(), known.members())));
    }
  }

  private SortedMap<Integer, Placement<NodeId>> plan(Input input) {
    return new SpreadRule<>(input.replicas, NodeId::low)
        .steps(
            present,
            input.sites,
            input.backupsOnly,
            new TreeSet<>(input.rolesMax.keySet()),
            node -> input.rolesMax.getOrDefault(node, 0));
  }
}
