package io.starling.chaos.evaluation.balance;

import io.starling.forecast.scaling.Told;
import io.starling.forecast.shed.Prospect;
import io.starling.forecast.shed.Resource;
import io.starling.forecast.shed.ResourceVector;
import io.starling.gossip.status.Endpoints;
import io.starling.gossip.status.HealthReport;
import io.starling.gossip.status.Holdings;
import io.starling.gossip.status.LatestLoad;
import io.starling.gossip.status.LoadOutlook;
import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.LoopLoad;
import io.starling.gossip.status.MovesReport;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.Reserve;
import io.starling.gossip.status.Resources;
import io.starling.gossip.status.Utilisation;
import io.starling.node.load.NodeLoad;
import io.starling.node.load.SegmentLoad;
import io.starling.storage.id.NodeId;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;

/** A simulated machine: its capacity, the segments it holds, and the measurements of their load. */
final class ModelNode {
  /** Latency is not modelled. */
  private static final float P99_MILLIS = 1;

  private static final long SAME_ZONE_NANOS = 200_000;
  private static final long OTHER_ZONE_NANOS = 800_000;

  final int index;
  final NodeId id;
  final String zone;
  final Resources capacity;

  /** In segment order. */
  final List<ModelSegment> held = new ArrayList<>();

  boolean present = true;
  boolean accepts = true;

  /** Carried from one run to the next, which has new balancers. */
  boolean hasShed;

  /** The part of its demand that it could serve at its last report. */
  private double servedShare = 1;

  private final Endpoints endpoints;

  ModelNode(int index, String zone, Resources capacity) {
    this.index = index;
    this.id = new NodeId(index, InitialPlacement.hash(index));
    this.zone = zone;
    this.capacity = capacity;
    this.endpoints = new Endpoints("node.example", 7946, 6379, 7379, 9379, zone);
  }

  static int indexOf(NodeId id) {
    return (int) id.high();
  }

  long roundTripNanos(ModelNode other) {
    return zone.equals(other.zone) ? SAME_ZONE_NANOS : OTHER_ZONE_NANOS;
  }

  /** The load over the last minute. */
  Resources load() {
    double cores = 0;
    long bytes = 0;
    for (ModelSegment segment : held) {
      cores += segment.shareOf(id) * segment.minuteCores;
      bytes += segment.bytes;
    }
    return ModelSegment.resources(cores, bytes);
  }

  /** Utilisation of the scarcest resource. */
  double utilisation() {
    return utilisation(List.of(this));
  }

  /** Utilisation of the scarcest resource if some nodes shared their load evenly. */
  static double utilisation(List<ModelNode> nodes) {
    ResourceVector load =
        ResourceVector.sum(nodes.stream().map(node -> vector(node.load())).toList());
    ResourceVector capacity =
        ResourceVector.sum(nodes.stream().map(node -> vector(node.capacity)).toList());
    return Arrays.stream(Resource.values())
        .filter(resource -> capacity.get(resource) > 0)
        .mapToDouble(resource -> load.get(resource) / capacity.get(resource))
        .max()
        .orElse(0);
  }

  double cpuShare() {
    return load().cpu() / capacity.cpu();
  }

  private double expectedCores() {
    double cores = 0;
    for (ModelSegment segment : held) {
      cores += segment.shareOf(id) * segment.expectedCores();
    }
    return cores;
  }

  /** The input of the scaling advice, with means in place of upper bounds. */
  Told usage() {
    double[] cores = {expectedCores()};
    double[] network =
        Arrays.stream(cores).map(each -> each * ModelSegment.BYTES_PER_CORE_SECOND).toArray();
    ResourceVector load = vector(load()).withAhead(Prospect.of(cores, network));
    return new Told(vector(capacity), load, load);
  }

  private static ResourceVector vector(Resources amounts) {
    return new ResourceVector(
        amounts.cpu(), amounts.memory(), amounts.disk(), amounts.network(), 0);
  }

  /** The report that this node gossips. */
  NodeReport report(LoadOutlook outlook, Reserve reserve, MovesReport moves, double copyCores) {
    double cores = 0;
    double demand = 0;
    long bytes = 0;
    int primaries = 0;
    for (ModelSegment segment : held) {
      cores += segment.shareOf(id) * segment.recentCores;
      demand += segment.shareOf(id) * segment.latestCores;
      bytes += segment.bytes;
      primaries += segment.isLedBy(id) ? 1 : 0;
    }
    servedShare = Math.min(1, capacity.cpu() / demand);
    Resources movable = ModelSegment.resources(cores, bytes);
    Resources used =
        new Resources(cores + copyCores, movable.memory(), movable.disk(), movable.network());
    return new NodeReport(
        endpoints,
        Utilisation.IDLE,
        (float) (cores * Workload.COMMANDS_PER_CORE),
        new Holdings(bytes, 0, primaries, held.size(), 0, 0),
        accepts ? NodeLifecycle.STAYS : NodeLifecycle.DRAINS,
        new LoadReport(capacity, used, movable, 0, P99_MILLIS)
            .withOutlook(outlook)
            .withLoops(List.of(loop(cores, demand))),
        reserve,
        moves,
        HealthReport.SOUND,
        List.of());
  }

  /** All cores count as one event loop. */
  private LoopLoad loop(double cores, double demand) {
    float busy = (float) Math.min(1, cores / capacity.cpu());
    double served = servedShare * demand;
    return new LoopLoad(
        busy,
        busy,
        new LatestLoad((float) (served / capacity.cpu()), (float) served, isSaturated()));
  }

  boolean isSaturated() {
    return servedShare < 1;
  }

  /** The node's own view of its load: the totals that it reported, and each segment. */
  NodeLoad measured(LoadReport totals, SortedMap<NodeId, Long> roundTripNanos) {
    // Most decisions look at no segment.
    List<SegmentLoad> segments =
        new AbstractList<>() {
          @Override
          public SegmentLoad get(int position) {
            return held.get(position).loadOn(id, servedShare);
          }

          @Override
          public int size() {
            return held.size();
          }
        };
    return new NodeLoad(
        capacity,
        totals.used(),
        totals.movable(),
        0,
        P99_MILLIS,
        segments,
        roundTripNanos,
        totals.ahead());
  }
}
