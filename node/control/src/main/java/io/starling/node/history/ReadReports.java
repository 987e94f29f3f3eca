package io.starling.node.history;

import io.starling.gossip.agreement.Configuration;
import io.starling.node.history.HistoryMessage.ReadsAnswered;
import io.starling.node.load.DemandCount;
import io.starling.node.load.ObservedSegment;
import io.starling.node.load.ReadSplit;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Gets the reads that other copies answer into the primary's history, and tells every member how a
 * segment's reads divide, so that each forecasts only its own part.
 *
 * <p>Only the primary records, so histories still merge by taking the better observer's cell. A
 * count has one holder at a time: it is forgotten when it is sent, and a node that does not lead
 * the segment sends it on. It is so never recorded twice, and a lost message loses one second.
 *
 * <p>Nothing is reported below feature level 5. Release 0.4.0 would forecast all reads in a history
 * as the primary's load.
 *
 * <p>Each map, and each message, has at most one entry for a segment.
 */
final class ReadReports {
  private final TreeMap<Integer, Long> answered = new TreeMap<>();
  private final TreeMap<Integer, ReadCount> answeredAsBackup = new TreeMap<>();
  private final TreeMap<Integer, TreeMap<NodeId, Long>> heard = new TreeMap<>();
  private final TreeMap<Integer, ReadCount> unrecorded = new TreeMap<>();
  private final TreeMap<Integer, ReadsByMember> byMember = new TreeMap<>();
  private final TreeMap<Integer, ReadSplit> splits = new TreeMap<>();
  private List<Configuration> visited = List.of();

  /** Notes the reads that this node has answered, in whichever role. */
  void observed(ObservedSegment between) {
    DemandCount asked = between.asked();
    if (asked.reads() <= 0) {
      return;
    }
    int segment = between.now().segment();
    answered.merge(segment, asked.reads(), Long::sum);
    if (!between.now().primary()) {
      DemandCount reads = asked.withoutAppends();
      long nanos = Math.round(between.processorSecondsOf(reads) * 1e9);
      answeredAsBackup.merge(
          segment,
          new ReadCount(reads.reads(), reads.bytesIn(), reads.bytesOut(), nanos),
          ReadCount::plus);
    }
  }

  void receive(NodeId from, ReadsAnswered report) {
    report.reads().forEach((segment, reads) -> hear(segment, from, reads));
    report.unrecorded().forEach(this::hold);
  }

  private void hear(int segment, NodeId from, long reads) {
    heard.computeIfAbsent(segment, _ -> new TreeMap<>()).merge(from, reads, Long::sum);
  }

  private void hold(int segment, ReadCount count) {
    unrecorded.merge(segment, count, ReadCount::plus);
  }

  /** Hands over the reads that the primary's next sample is to include. */
  ReadCount takeUnrecorded(int segment) {
    return Objects.requireNonNullElse(unrecorded.remove(segment), ReadCount.ZERO);
  }

  ReadSplit split(int segment) {
    return splits.getOrDefault(segment, ReadSplit.NONE);
  }

  /**
   * Ends an interval of about a second, and returns the report for each peer that gets one.
   *
   * @param known the latest configuration of each segment
   */
  SortedMap<NodeId, ReadsAnswered> report(NodeId self, List<Configuration> known, long nowMillis) {
    TreeMap<NodeId, ReadsAnswered> reports = new TreeMap<>();
    if (answered.isEmpty() && heard.isEmpty() && unrecorded.isEmpty() && known.equals(visited)) {
      return reports;
    }
    visited = List.copyOf(known);
    answeredAsBackup.forEach(this::hold);
    TreeMap<Integer, ReadCount> held = new TreeMap<>(unrecorded);
    unrecorded.clear();
    for (Configuration configuration : known) {
      if (configuration.featureLevel() >= FeatureLevel.RESTORABLE) {
        announce(self, configuration, reports);
        passOn(self, configuration, held.get(configuration.segment()), reports);
        updateSplit(self, configuration, nowMillis);
      }
    }
    answered.clear();
    answeredAsBackup.clear();
    heard.clear();
    return reports;
  }

  private void announce(
      NodeId self, Configuration configuration, SortedMap<NodeId, ReadsAnswered> reports) {
    Long reads = answered.get(configuration.segment());
    if (reads != null) {
      hear(configuration.segment(), self, reads);
      for (NodeId member : configuration.othersThan(self)) {
        reportTo(member, reports).reads().put(configuration.segment(), reads);
      }
    }
  }

  private void passOn(
      NodeId self,
      Configuration configuration,
      @Nullable ReadCount count,
      SortedMap<NodeId, ReadsAnswered> reports) {
    if (count != null && configuration.primary().equals(self)) {
      hold(configuration.segment(), count);
    } else if (count != null) {
      reportTo(configuration.primary(), reports).unrecorded().put(configuration.segment(), count);
    }
  }

  private static ReadsAnswered reportTo(NodeId peer, SortedMap<NodeId, ReadsAnswered> reports) {
    return reports.computeIfAbsent(peer, _ -> new ReadsAnswered(new TreeMap<>(), new TreeMap<>()));
  }

  private void updateSplit(NodeId self, Configuration configuration, long nowMillis) {
    int segment = configuration.segment();
    if (!configuration.hasMember(self) || configuration.members().size() == 1) {
      byMember.remove(segment);
      splits.remove(segment);
      return;
    }
    TreeMap<NodeId, Long> fresh = heard.get(segment);
    if (fresh == null && !byMember.containsKey(segment)) {
      return;
    }
    ReadsByMember reads =
        byMember.computeIfAbsent(segment, _ -> new ReadsByMember(configuration, nowMillis));
    reads.follow(configuration);
    if (fresh != null) {
      reads.add(fresh, nowMillis);
    }
    splits.put(segment, reads.splitOf(self));
  }
}
