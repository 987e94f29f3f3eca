package io.starling.node.control.placement;

import io.starling.gossip.agreement.Configuration;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Immutable views of one version of the {@link KnownConfigurations}. */
record ConfigurationIndex(
    long version,
    List<Configuration> all,
    SortedMap<Integer, Configuration> bySegment,
    SortedMap<Integer, List<NodeId>> members,
    SortedMap<NodeId, Integer> primaries,
    SortedMap<NodeId, Integer> copies,
    int featureLevel) {
  static ConfigurationIndex of(long version, List<Configuration> all) {
    SortedMap<Integer, Configuration> bySegment = new TreeMap<>();
    SortedMap<Integer, List<NodeId>> members = new TreeMap<>();
    SortedMap<NodeId, Integer> primaries = new TreeMap<>();
    SortedMap<NodeId, Integer> copies = new TreeMap<>();
    for (Configuration each : all) {
      bySegment.put(each.segment(), each);
      members.put(each.segment(), each.members());
      primaries.merge(each.primary(), 1, Integer::sum);
      each.members().forEach(member -> copies.merge(member, 1, Integer::sum));
    }
    return new ConfigurationIndex(
        version,
        List.copyOf(all),
        Collections.unmodifiableSortedMap(bySegment),
        Collections.unmodifiableSortedMap(members),
        Collections.unmodifiableSortedMap(primaries),
        Collections.unmodifiableSortedMap(copies),
        all.stream().mapToInt(Configuration::featureLevel).min().orElse(FeatureLevel.STRINGS));
  }
}
