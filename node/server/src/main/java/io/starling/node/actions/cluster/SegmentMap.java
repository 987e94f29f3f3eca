package io.starling.node.actions.cluster;

import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.membership.Member;
import io.starling.node.control.Controller;
import io.starling.node.control.ControllerInput;
import io.starling.node.control.placement.KnownConfigurations;
import io.starling.node.load.SegmentLoad;
import io.starling.node.rpc.PeerAction;
import io.starling.node.shard.SegmentSnapshot;
import io.starling.storage.id.KnownLayout;
import io.starling.storage.id.NodeId;
import io.starling.storage.id.SegmentLayout;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The placement and load of every segment. */
record SegmentMap(NodeId self, Controller controller, KnownLayout layouts) {
  private static final int UNKNOWN = -1;

  /**
   * The data of {@code /api/cluster/segments}: arrays indexed by segment, with nodes as indexes
   * into {@code nodes}. Without {@code ranges}, the segments have equal runs of slots.
   */
  public record Report(
      int count,
      List<String> nodes,
      List<Integer> primary,
      List<List<Integer>> members,
      List<Double> load,
      List<Long> bytes,
      List<Integer> closed,
      List<SegmentLayout.Range> ranges,
      int groups) {}

  /**
   * The segments that one node leads, and the reads that it answers of others. Load and bytes are
   * parallel to {@code segments}.
   */
  public record Part(
      List<Integer> segments,
      List<Double> load,
      List<Long> bytes,
      List<Integer> closed,
      List<BackupReads> backupReads) {
    public Part {
      backupReads = Objects.requireNonNullElse(backupReads, List.of()); // Older nodes tell none.
    }
  }

  /** The reads per second that a node answers of a segment that it does not lead. */
  public record BackupReads(int segment, double perSecond) {}

  Part localPart() {
    Map<Integer, Double> rates = new HashMap<>();
    List<BackupReads> backupReads = new ArrayList<>();
    for (SegmentLoad load : controller.load().load().segments()) {
      double rate = Rates.rounded(load.recent().demand().commands());
      if (load.primary()) {
        rates.put(load.segment(), rate);
      } else if (rate > 0) {
        backupReads.add(new BackupReads(load.segment(), rate));
      }
    }
    Part part =
        new Part(
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>(),
            backupReads);
    for (SegmentSnapshot snapshot : controller.input().segments()) {
      if (snapshot.configuration().primary().equals(self)) {
        int segment = snapshot.configuration().segment();
        part.segments().add(segment);
        part.load().add(rates.getOrDefault(segment, (double) UNKNOWN));
        part.bytes().add(snapshot.bytes());
        if (!snapshot.serving()) {
          part.closed().add(segment);
        }
      }
    }
    return part;
  }

  CompletableFuture<Snapshot> build(ClusterCalls calls) {
    ControllerInput input = controller.input();
    List<NodeId> live = input.members().stream().map(Member::nodeId).toList();
    return calls
        .gather(calls.nodes(), PeerAction.SEGMENTS, Map.of(), Part.class)
        .thenApply(replies ->
            Snapshot.of(
                merge(input.configurations(), layouts.get(), live, replies.parts()),
                replies.missing()));
  }

  /** During a move two nodes may report a segment; only the primary known here counts. */
  static Report merge(
      KnownConfigurations configurations,
      SegmentLayout layout,
      List<NodeId> live,
      Map<NodeId, Part> parts) {
    int count = configurations.segmentCount();
    Map<NodeId, Integer> indexes = new LinkedHashMap<>();
    Function<NodeId, Integer> index = node -> indexes.computeIfAbsent(node, _ -> indexes.size());
    live.forEach(node -> indexes.put(node, indexes.size()));
    List<Integer> primary = new ArrayList<>(count);
    List<List<Integer>> members = new ArrayList<>(count);
    TreeSet<Integer> closed = new TreeSet<>();
    for (int segment = 0; segment < count; segment++) {
      Configuration known = configurations.of(segment);
      primary.add(known == null ? UNKNOWN : index.apply(known.primary()));
      members.add(known == null ? List.of() : known.members().stream().map(index).toList());
      if (known == null || primary.getLast() >= live.size()) {
        closed.add(segment);
      }
    }
    List<Double> load = new ArrayList<>(Collections.nCopies(count, (double) UNKNOWN));
    List<Long> bytes = new ArrayList<>(Collections.nCopies(count, (long) UNKNOWN));
    parts.forEach((node, part) -> {
      int reporter = index.apply(node);
      for (int i = 0; i < part.segments().size(); i++) {
        int segment = part.segments().get(i);
        if (segment < count && primary.get(segment) == reporter) {
          load.set(segment, part.load().get(i));
          bytes.set(segment, part.bytes().get(i));
        }
      }
      part.closed().stream()
          .filter(segment -> segment < count && primary.get(segment) == reporter)
          .forEach(closed::add);
    });
    parts.values().forEach(part -> addBackupReads(part, load));
    return new Report(
        count,
        indexes.keySet().stream().map(NodeId::toHex).toList(),
        primary,
        members,
        load,
        bytes,
        List.copyOf(closed),
        layout.version() == 0 ? List.of() : layout.ranges(),
        layout.state().getGroupsCount());
  }

  private static void addBackupReads(Part part, List<Double> load) {
    for (BackupReads reads : part.backupReads()) {
      int segment = reads.segment();
      if (segment < load.size() && load.get(segment) >= 0) {
        load.set(segment, Rates.rounded(load.get(segment) + reads.perSecond()));
      }
    }
  }
}
