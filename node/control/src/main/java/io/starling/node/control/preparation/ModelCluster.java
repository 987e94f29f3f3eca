package io.starling.node.control.preparation;

import io.starling.forecast.shed.BalanceOn;
import io.starling.forecast.shed.Move;
import io.starling.forecast.shed.NodeView;
import io.starling.forecast.shed.Outlook;
import io.starling.forecast.shed.Outlooks;
import io.starling.forecast.shed.OverloadRule;
import io.starling.forecast.shed.Past;
import io.starling.forecast.shed.PastMoves;
import io.starling.forecast.shed.Policy;
import io.starling.forecast.shed.Resource;
import io.starling.forecast.shed.ResourceVector;
import io.starling.forecast.shed.SegmentView;
import io.starling.forecast.shed.ShedRule;
import io.starling.forecast.shed.View;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The CPU load of a cluster at the start of an event, in which moves take no time. Its nodes decide
 * in turn, with the rules that the balancer uses for a forecast.
 */
final class ModelCluster implements Outlooks<NodeId> {
  /** As in the balancer: a larger rise, as a share of the capacity, is spread evenly. */
  private static final double SURGE_MIN = 0.25;

  /** As in the balancer: that spread fills a target up to this share of the source's load. */
  private static final double TARGET_MAX = 0.9;

  /** The segments and nodes that all decisions together may look at: about half a second. */
  private static final int WORK_MAX = 100_000;

  private final Policy policy;
  private final ShedRule<NodeId> spread;
  private final OverloadRule<NodeId> overload;
  private final TreeMap<NodeId, NodeView<NodeId>> nodes = new TreeMap<>();
  private final TreeMap<NodeId, Double> presentCores = new TreeMap<>();
  private final TreeMap<Integer, SegmentView<NodeId>> segments = new TreeMap<>();
  private final TreeMap<NodeId, Integer> steps = new TreeMap<>();
  private NodeId deciding;

  /**
   * @param present at least one node, with its present load
   * @param changed segments whose members are all among these nodes
   */
  ModelCluster(Policy policy, List<NodeView<NodeId>> present, List<EventSegment> changed) {
    this.policy = policy.withBalanceOn(BalanceOn.CPU);
    this.spread = new ShedRule<>(this.policy, NodeId::low);
    this.overload = new OverloadRule<>(this.policy, List.of());
    this.deciding = present.getFirst().id();
    for (NodeView<NodeId> node : present) {
      nodes.put(node.id(), node);
      presentCores.put(node.id(), node.load().cpu());
    }
    for (EventSegment each : changed) {
      each.members().forEach(member -> add(member, cpu(each.riseOn(member))));
      ResourceVector stored =
          new ResourceVector(0, (double) each.bytes(), (double) each.bytes(), 0, 0);
      segments.put(
          each.segment(),
          segment(
              each.segment(),
              each.primary(),
              each.members(),
              stored.with(Resource.CPU, each.then().asPrimary()),
              stored.with(Resource.CPU, each.then().asBackup())));
    }
  }

  /** Makes the moves; returns false if the limit on the work ended them early. */
  boolean balance() {
    TreeSet<NodeId> finished = new TreeSet<>();
    int work = 0;
    while (work < WORK_MAX) {
      Optional<NodeView<NodeId>> busiest =
          nodes.values().stream()
              .filter(node -> !finished.contains(node.id()) && isAtRisk(node))
              .max(Comparator.comparingDouble(ModelCluster::utilisation));
      if (busiest.isEmpty()) {
        return true;
      }
      deciding = busiest.get().id();
      List<SegmentView<NodeId>> held =
          segments.values().stream().filter(each -> each.members().contains(deciding)).toList();
      List<Move<NodeId>> moves = held.isEmpty() ? List.of() : decide(busiest.get(), held);
      moves.forEach(this::make);
      if (moves.isEmpty()) {
        finished.add(deciding);
      } else {
        steps.merge(deciding, 1, Integer::sum);
      }
      work += held.size() + nodes.size();
    }
    return false;
  }

  /** The most decisions with moves that one node has made. Real nodes decide side by side. */
  int steps() {
    return steps.values().stream().mapToInt(Integer::intValue).max().orElse(0);
  }

  /** The highest CPU utilisation of a node. */
  double busiest() {
    return nodes.values().stream().mapToDouble(ModelCluster::utilisation).max().orElse(0);
  }

  /** Where a changed segment is now. */
  SegmentView<NodeId> segment(int number) {
    return Objects.requireNonNull(segments.get(number));
  }

  private static SegmentView<NodeId> segment(
      int number,
      NodeId primary,
      List<NodeId> members,
      ResourceVector asPrimary,
      ResourceVector asBackup) {
    return new SegmentView<>(
        number,
        primary,
        members,
        members,
        asPrimary,
        asBackup,
        asPrimary.disk(),
        0,
        PastMoves.NONE,
        List.of(),
        List.of());
  }

  private boolean isAtRisk(NodeView<NodeId> node) {
    return overload
        .risks(node.capacity(), ofNode(node.id()))
        .getFirst()
        .triggers(policy.confidence());
  }

  private List<Move<NodeId>> decide(NodeView<NodeId> node, List<SegmentView<NodeId>> held) {
    double rise = node.load().cpu() - presentCores.getOrDefault(deciding, 0.0);
    if (rise >= SURGE_MIN * node.capacity().cpu()) {
      double own = utilisation(node);
      List<Move<NodeId>> even =
          spread
              .relieve(
                  view(held.stream().filter(each -> each.primary().equals(deciding)).toList()),
                  other -> other.equals(deciding) ? 0 : TARGET_MAX * own,
                  /* copies= */ own > policy.nodeThreshold())
              .moves();
      // No placement avoids a larger excess, so the balancer leaves it at the even spread.
      if (!even.isEmpty() || own > 1) {
        return even;
      }
    }
    return overload.decide(view(held), this).moves();
  }

  private View<NodeId> view(List<SegmentView<NodeId>> movable) {
    return new View<>(deciding, 0, List.copyOf(nodes.values()), movable, Past.NONE);
  }

  private void make(Move<NodeId> move) {
    SegmentView<NodeId> before = segment(move.segment());
    ResourceVector load = move.load(before);
    add(deciding, load.times(-1));
    add(move.to(), load);
    List<NodeId> members = new ArrayList<>(before.members());
    if (move instanceof Move.MoveCopy) {
      members.set(members.indexOf(deciding), move.to());
    }
    NodeId primary = before.primary().equals(deciding) ? move.to() : before.primary();
    segments.put(
        move.segment(),
        segment(move.segment(), primary, members, before.asPrimary(), before.asBackup()));
  }

  private void add(NodeId id, ResourceVector load) {
    nodes.computeIfPresent(id, (_, node) -> node.withLoad(node.load().plus(load)));
  }

  private static ResourceVector cpu(double cores) {
    return new ResourceVector(cores, 0, 0, 0, 0);
  }

  private static double utilisation(NodeView<NodeId> node) {
    return node.load().cpu() / node.capacity().cpu();
  }

  @Override
  public Outlook ofNode(NodeId node) {
    return Outlook.of(Objects.requireNonNull(nodes.get(node)).load());
  }

  @Override
  public Outlook ofMove(int number, boolean roleOnly) {
    SegmentView<NodeId> segment = segment(number);
    return Outlook.of(
        roleOnly ? segment.asPrimary().minus(segment.asBackup()) : segment.demandOn(deciding));
  }

  @Override
  public double queuedBytes() {
    return 0;
  }

  @Override
  public boolean isMoving(int segment) {
    return false;
  }

  @Override
  public Outlook inTransit() {
    return Outlook.ZERO;
  }
}
